// What the language has to say at a place of a scenario's text: from its schema, which has a sentence for each field.

const KEY = /("[^"]*"|'[^']*'|[\w.*-]+):(?=\s|$)/y;

/**
 * Where a place is: {path, word, key, comment}. `path` are the fields around it from the outermost, '[]' for a list; `word` is what stands before it, and
 * `key` tells that a field's name belongs here, and no value. `comment` is true within a comment.
 */
export function contextAt(text, cursor) {
  const before = text.slice(0, cursor);
  const lines = before.split('\n');
  const blocks = [];
  const flows = [];
  let scalar = -1;
  let named = false;
  let comment = false;
  lines.forEach((line, number) => {
    const last = number === lines.length - 1;
    let at = line.search(/\S|$/);
    const blank = at === line.length || line[at] === '#';
    if (scalar >= 0 && (blank || at > scalar)) return;
    if (!flows.length) {
      if (blank && !last) return;
      scalar = -1;
      named = false;
      while (line[at] === '-' && /\s|$/.test(line[at + 1] ?? '')) {
        while (blocks.length && (blocks.at(-1).indent > at || blocks.at(-1).indent === at && blocks.at(-1).name === '[]')) blocks.pop();
        blocks.push({indent: at, name: '[]'});
        at += 1 + line.slice(at + 1).search(/\S|$/);
      }
      KEY.lastIndex = at;
      const key = KEY.exec(line);
      if (key || last && /^[\w.-]*$/.test(line.slice(at))) {
        while (blocks.length && blocks.at(-1).indent >= at) blocks.pop();
      }
      if (key) {
        blocks.push({indent: at, name: bare(key[1])});
        named = true;
        at = KEY.lastIndex;
        if (/^\s*[|>][-+\d]*\s*$/.test(line.slice(at))) scalar = blocks.at(-1).indent;
      } else {
        named = !last || !/^[\w.-]*$/.test(line.slice(at));
      }
    }
    comment = scan(line, at, flows) && last;
  });
  const word = /[\w.-]*$/.exec(before)[0];
  const path = [...blocks.map(each => each.name), ...flows.flatMap(each => each.list ? ['[]'] : each.key === null ? [] : [each.key])];
  const inner = flows.at(-1);
  return {path, word, key: inner ? !inner.list && inner.key === null : !named, comment};
}

const bare = key => key.replace(/^["']|["']$/g, '');

/** Records the braces and brackets that a line leaves open. Returns true if the line ends in a comment. */
function scan(line, from, flows) {
  for (let at = from; at < line.length; at++) {
    const inner = flows.at(-1);
    const each = line[at];
    if (each === '#' && /\s/.test(line[at - 1] ?? ' ')) return true;
    if (inner && !inner.list && inner.key === null) {
      KEY.lastIndex = at;
      const key = KEY.exec(line);
      if (key) {
        inner.key = bare(key[1]);
        at = KEY.lastIndex - 1;
        continue;
      }
    }
    if ((each === '"' || each === "'") && /[\s[{,:]/.test(line[at - 1] ?? ' ')) {
      const end = line.indexOf(each, at + 1);
      if (end < 0) return;
      at = end;
    } else if (each === '{' && (inner || /[\s:-]/.test(line[at - 1] ?? ' '))) flows.push({list: false, key: null});
    else if (each === '[' && (inner || /[\s:-]/.test(line[at - 1] ?? ' '))) flows.push({list: true});
    else if ((each === '}' || each === ']') && inner) flows.pop();
    else if (each === ',' && inner && !inner.list) inner.key = null;
  }
}

/** All forms that a part of the schema may take. */
const forms = schema => schema.anyOf ? schema.anyOf.flatMap(forms) : [schema];

/** The parts of the schema that are meant by a path. */
function find(schema, path) {
  let found = [schema];
  for (const name of path) {
    found = found.flatMap(forms).flatMap(each => name === '[]' ? each.items ?? []
      : each.properties?.[name] ?? (typeof each.additionalProperties === 'object' ? each.additionalProperties : []));
  }
  return found;
}

/** Returns the zones of the regions that a text lists under `regions`, or else of the default regions. The text may have errors. */
function zonesOf(text, places) {
  const listed = places.flatMap(({name, city}) => [...text.matchAll(new RegExp(`${name}(?![\\w-])(?:"?:\\s*{?\\s*"?zones"?: *(\\d))?`, 'g'))]
    .filter(({index}) => contextAt(text, index).path[1] === 'regions' && !contextAt(text, index).comment)
    .map(([, count = 3]) => ({name, city, count})));
  const usual = places.filter(each => /^us-east-[12]$/.test(each.name)).map(each => ({...each, count: 3}));
  return (listed.length ? listed : usual)
    .flatMap(({name, city, count}) => [...'abcdefghi'.slice(0, count)].map(letter => ({name: name + letter, about: `A zone in ${city}`})));
}

/** What may stand at a place, [{name, about}]: fields that are not there yet, or values. `places` are the names of regions. */
export function suggestions(schema, text, cursor, places) {
  const {path, word, key, comment} = contextAt(text, cursor);
  if (comment) return [];
  const found = find(schema, path).flatMap(forms);
  const known = new Map();
  if (key) {
    for (const each of found) {
      for (const [name, field] of Object.entries(each.properties ?? {})) known.set(name, field.description ?? '');
    }
  } else {
    for (const each of found) {
      for (const value of each.enum ?? (each.type === 'boolean' ? ['true', 'false'] : [])) known.set(String(value), '');
    }
    const field = path.filter(each => each !== '[]').at(-1) ?? '';
    if (/^(regions?|witness|home|failover|isolate|between|region-outage|to)$/.test(field)) places.forEach(each => known.set(each.name, each.city));
    if (/^(zone|zone-outage|isolate|between|crash|pause|target)$/.test(field) && path[0] !== 'objectives' && path[0] !== 'network') {
      zonesOf(text, places).forEach(each => known.set(each.name, each.about));
    }
  }
  const all = [...known].map(([name, about]) => ({name, about}));
  const starts = all.filter(each => each.name.startsWith(word));
  return starts.some(each => each.name === word) ? [] : [...starts, ...all.filter(each => word && each.name.indexOf(word) > 0)];
}

/** The field that a place belongs to, {name, about}; nothing if the language does not know it. */
export function explanation(schema, text, cursor) {
  const end = cursor + /^[\w.-]*:?/.exec(text.slice(cursor))[0].length;
  const {path} = contextAt(text, end);
  while (path.at(-1) === '[]') path.pop();
  const describe = at => find(schema, at).map(each => each.description).find(Boolean);
  // A name that the user chose, such as that of a table, is explained by the field that contains it.
  const about = describe(path) ?? (find(schema, path).length ? describe(path.slice(0, -1)) : undefined);
  return path.length && about ? {name: path.filter(each => each !== '[]').join(' › '), about} : null;
}
