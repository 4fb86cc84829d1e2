// Scenarios as addresses: everything stands after the #, which no server is sent.

/** A bundled scenario as it is has its name; anything else begins with this, and is deflated JSON. */
const PACKED = '~';
/** A scenario has at most 1 MiB; a link could hold much more in little. */
const LENGTH_MAX = 2 << 20;
/** A browser stands still for a minute over a text of a million lines. */
export const LINES_MAX = 10_000;

const MODEL = '?model=';

/** The address of an unmodified bundled scenario. */
export const named = (name, model) => '#' + name + MODEL + model;

/** A warning for a link that was created with another model than `current`, or with an unknown one. Empty if the models match. */
export function modelNotice(linked, current) {
  if (linked === current) return '';
  return linked
    ? `This link was created with model ${linked}, but this page uses model ${current}. Results may differ from the original.`
    : `This link has no model identifier. It runs with the current model (${current}), so results may differ from the original.`;
}

/** Returns a valid model identifier, or undefined. */
const identifier = text => /^\w{1,64}$/.test(text ?? '') ? String(text) : undefined;

/** Resolves to the address of {name, text, model, cell, fix} and a view of view.js. `text` is omitted for a bundled scenario. */
export async function pack(link) {
  if (link.text === undefined && !link.shows && !link.look) return named(link.name, link.model);
  const json = JSON.stringify(link);
  if (json.length > LENGTH_MAX || link.text?.split('\n').length > LINES_MAX) throw new Error('This scenario is too long for a link. Use Download YAML.');
  const deflated = new Blob([json]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  let bytes = '';
  for (const byte of new Uint8Array(await new Response(deflated).arrayBuffer())) bytes += String.fromCharCode(byte);
  return '#' + PACKED + btoa(bytes).replace(/\+/g, '-').replace(/\//g, '_').replace(/=+$/, '');
}

/** Resolves to the content of a URL fragment, or fails. Only the links of the command line and of earlier releases have `overrides`. */
export async function unpack(part) {
  if (!part.startsWith(PACKED)) {
    const [name, model] = decodeURIComponent(part).split(MODEL);
    return {name, overrides: [], model: identifier(model)};
  }
  const bytes = Uint8Array.from(atob(part.slice(1).replace(/-/g, '+').replace(/_/g, '/')), each => each.charCodeAt(0));
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'))
    .pipeThrough(new TextDecoderStream()).getReader();
  let json = '';
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    json += read.value;
    if (json.length > LENGTH_MAX) throw new Error('too long');
  }
  const {name, text, overrides, look, shows, until, alternative, cell, fix, model} = JSON.parse(json);
  if (String(text).split('\n').length > LINES_MAX) throw new Error('too long');
  return {
    name: String(name),
    model: identifier(model),
    text: text?.toString(),
    overrides: Array.isArray(overrides) ? overrides.map(String) : [],
    look: look && {event: Number(look.event) || 0, transaction: String(look.transaction), every: !!look.every},
    shows: Array.isArray(shows) ? shows : undefined,
    until: until?.toString(),
    alternative: alternative?.toString(),
    cell: cell?.toString().slice(0, 400),
    fix: fix?.toString().slice(0, 2000),
  };
}
