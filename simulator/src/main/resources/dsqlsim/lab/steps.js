// The step view: stops a run at a breakpoint and follows one transaction. The simulator returns all steps at once, so stepping back is free.
import {$, make, rowTitle, table} from './dom.js';
import {edit, file, settled} from './scenario.js';
import {cancel, work} from './work.js';

const SVG = 'http://www.w3.org/2000/svg';

/** What parts of the DSQL designs do, for those who meet them for the first time. */
const ROLES = {
  client: 'the application',
  'query-processor': 'executes the transaction and buffers its writes until COMMIT',
  storage: 'serves reads',
  adjudicator: 'checks commits for conflicts; the first committer wins',
  journal: 'stores commits on disk; a commit is durable when a quorum of replicas has it',
  crossbar: 'merges the commits of all journals in timestamp order and feeds storage',
};

/** Numbers that are always a little different from place to place. */
const PROGRESS = /(under )?[\d,.]+ (entries|ms)|[\d.]+ (us|ms|s)$/g;

/** The state of a location that is down. It cannot disagree with the others. */
const DOWN = '(down)';

export class Steps {
  #told = null; #at = 0;

  constructor() {
    $('step').onclick = () => $('steps').hidden = false;
    $('find-first').onclick = () => this.#find({breakpoint: $('breakpoint').value});
    $('find').onclick = () => this.#find({breakpoint: $('breakpoint').value, event: this.look?.event});
    $('back').onclick = () => this.#show(this.#at - 1);
    $('forward').onclick = () => this.#show(this.#at + 1);
    $('position').oninput = () => this.#show(+$('position').value);
    $('every').onchange = () => this.#find(this.look).then(() => $('every').checked = !!this.#told?.every);
    $('pull').onclick = () => this.#inject();
    $('leave').onclick = () => this.close();
    new ResizeObserver(() => this.#arrows()).observe($('map'));
  }

  /** The current step, as a link names it. It is undefined without one, or if the steps belong to another text. */
  get look() {
    if (!this.#told || this.#told.request.text !== file().text) return undefined;
    return {event: this.#told.views[this.#at].event, transaction: this.#told.transaction, every: this.#told.every};
  }

  /** Stops at the first match of a breakpoint. */
  start(breakpoint) {
    $('breakpoint').value = breakpoint;
    return this.go({breakpoint, every: false});
  }

  /** Stops at the step that a link names. Resolves to true if the run has it. */
  go(look) {
    $('steps').hidden = false;
    $('every').checked = look.every;
    return this.#find(look, true);
  }

  close() {
    cancel('step');
    $('steps').hidden = $('stopped').hidden = true;
    this.#told = null;
    this.showStaleness();
  }

  showStaleness() {
    const stale = !!this.#told && !this.look;
    $('steps-state').textContent = stale ? 'These steps are out of date: the scenario has changed. Press Find first to run it again.' : '';
    $('pull').disabled = $('every').disabled = $('stopped').classList.toggle('stale', stale);
  }

  async #find({breakpoint = '', event = 0, transaction = ''}, unasked = false) {
    const told = await work('step', {breakpoint, event, transaction, every: $('every').checked}, {unasked});
    if (!told) return false;
    if (!told.found || !told.views.length) {
      const words = [...$('breakpoint').options].find(each => each.value === breakpoint)?.text;
      $('steps-state').textContent = words ? `No ${event ? 'further ' : ''}match for: ${words}.` : 'This run does not contain that step.';
      return false;
    }
    if (told.outcome || this.look?.transaction !== told.transaction) $('outcome').textContent = told.outcome;
    if (!told.every) condense(told);
    this.#told = told;
    $('stopped').hidden = false;
    $('followed').textContent = told.title + '.';
    $('position').max = told.views.length - 1;
    const chosen = $('plug').value;
    const options = what => told.plugs.filter(each => each.what === what).map(each => new Option(each.label, each.fault, false, each.fault === chosen));
    $('plug').replaceChildren(...[...new Set(told.plugs.map(each => each.what))].map(label => make('optgroup', options(label), '', {label})));
    this.#places();
    this.#list();
    this.#show(told.at);
    this.showStaleness();
    $('steps').scrollIntoView({block: 'start'});
    return true;
  }

  /** The fault begins right after this step, so all earlier steps stay as they were. */
  async #inject() {
    await settled(); // The second click of a double click then finds the steps out of date.
    const {look} = this;
    if (!look) return;
    const [{text: label, value: fault}] = $('plug').selectedOptions;
    const problem = await edit('pull', {fault, nanos: this.#told.views[this.#at].nanos});
    if (problem) $('steps-state').textContent = `The fault was not added: ${problem}`;
    else if (await this.#find(look)) $('steps-state').textContent = `Fault added to the scenario at this step: ${label}. Press Forward to continue, or Run for the full result.`;
  }

  /** Lists all steps. Clicking one selects it. */
  #list() {
    $('all-steps').replaceChildren(...this.#told.views.map((view, i) =>
      make('li', [make('span', `${view.seconds.toFixed(4)} s`, 'time'), make('span', textsOf(view).join(' '))], '', {onclick: () => this.#show(i)})));
  }

  /** Marks the current step, and scrolls only the list to it. */
  #select() {
    const list = $('all-steps');
    [...list.children].forEach((item, i) => item.ariaCurrent = i === this.#at ? 'step' : null);
    const item = list.children[this.#at];
    if (item.offsetTop < list.scrollTop || item.offsetTop + item.offsetHeight > list.scrollTop + list.clientHeight) {
      list.scrollTop = item.offsetTop - list.clientHeight / 2;
    }
  }

  // ---- one step

  #show(at) {
    const {views, began = Infinity} = this.#told;
    this.#at = Math.max(0, Math.min(views.length - 1, at));
    const view = views[this.#at];
    const moment = `${view.seconds.toFixed(4)} s, ${since(view.seconds - began)}`;
    $('position').value = this.#at;
    $('position').setAttribute('aria-valuetext', `step ${this.#at + 1} of ${views.length}, at ${moment}`);
    $('moment').textContent = `Step ${this.#at + 1} of ${views.length}, at ${moment}`;
    $('back').disabled = this.#at === 0;
    $('forward').disabled = this.#at === views.length - 1;
    $('happened').replaceChildren(...textsOf(view).map(each => make('li', each)));
    $('waits').replaceChildren(...view.waits.map(each => make('li', each)));
    $('waits-title').hidden = !view.waits.length;
    const others = Object.entries(view.traffic).sort((a, b) => b[1] - a[1]).map(([name, count]) => `${count} ${name}`);
    $('traffic').textContent = others.length ? `Messages in flight across the system: ${others.join(', ')}.` : '';
    this.#select();
    this.#beliefs();
    this.#chips(view);
    this.#arrows();
  }

  #beliefs() {
    let from = this.#at;
    while (from > 0 && !this.#told.views[from].beliefs) from--;
    const beliefs = this.#told.views[from].beliefs ?? {};
    const places = [...new Set(Object.values(beliefs).flatMap(each => Object.keys(each)))];
    const rows = Object.entries(beliefs).map(([about, held]) => {
      const differ = new Set(Object.values(held).filter(each => each !== DOWN).map(each => each.replace(PROGRESS, ''))).size > 1;
      const cells = places.map(place => make('td', held[place] ?? '', differ && held[place] && held[place] !== DOWN ? 'differs' : ''));
      return make('tr', [rowTitle(about), ...cells]);
    });
    $('beliefs').replaceChildren(table('dense', ['', ...places], rows));
  }

  // ---- the picture

  /** A column for each region, and in it a row for each role, in the order in which the transaction comes to them. */
  #places() {
    const {nodes} = this.#told;
    const regions = [...new Set(nodes.map(each => each.region))].sort();
    const roles = [...new Set(nodes.map(each => each.role))];
    $('map').style.setProperty('--roles', roles.length);
    $('map').style.setProperty('--regions', regions.length);
    const chip = ({id, name, role, region, zone}) => {
      const label = `${name.split('.')[0].replaceAll('-', ' ')} ${zone.slice(region.length)}`.trim();
      return make('span', [label, make('i')], 'chip', {id: 'node-' + id, title: `${name}: ${ROLES[role] ?? role}`});
    };
    const row = (region, role) => make('div', nodes.filter(each => each.region === region && each.role === role).map(chip), 'row');
    const places = regions.map(region => make('div', [make('b', region), ...roles.map(role => row(region, role))], 'place'));
    $('map').replaceChildren(...places, document.createElementNS(SVG, 'svg'));
    $('who').replaceChildren(...roles.filter(each => ROLES[each]).flatMap(each => [make('dt', each.replaceAll('-', ' ')), make('dd', ROLES[each])]));
    $('roles').hidden = !$('who').children.length;
  }

  #chips(view) {
    const now = new Set(view.happened.flatMap(each => [each.from, each.to]));
    for (const {id} of this.#told.nodes) {
      const chip = $('node-' + id);
      const state = view.states[id] ?? '';
      chip.className = 'chip' + (now.has(id) ? ' now' : '') + (state === 'down' || state === 'paused' ? ' away' : '');
      chip.lastChild.textContent = state && ` ${state}`;
    }
  }

  /** What happens now as whole lines, and what else is on its way as dashes. */
  #arrows() {
    const svg = $('map').querySelector('svg');
    if (!svg || !this.#told) return;
    const view = this.#told.views[this.#at];
    const frame = $('map').getBoundingClientRect();
    const lines = [];
    for (const each of view.flights) lines.push([each, each.held ? 'held' : 'flies']);
    for (const each of view.happened) {
      const flies = view.flights.some(one => one.from === each.from && one.to === each.to);
      if (each.from >= 0 && !flies) lines.push([each, /^(Lost|Blocked)/.test(each.text) ? 'held' : 'comes']);
    }
    svg.setAttribute('viewBox', `0 0 ${frame.width} ${frame.height}`);
    svg.replaceChildren(...lines.flatMap(([{from, to}, kind]) => arrow($('node-' + from), $('node-' + to), frame, kind)));
  }
}

const isDelivery = ({text}) => text.startsWith('Delivered');

/** Removes the steps that only deliver a message, except the requested step and those that start a new wait, as a quorum does. */
function condense(told) {
  const wanted = told.views[told.at];
  told.views.forEach((view, i, all) => view.beliefs ??= all[i - 1]?.beliefs);
  told.views = told.views.filter((view, i, all) => view === wanted || !view.happened.every(isDelivery)
    || view.waits.some(each => each.includes(' waits until ') && !all[i - 1]?.waits.includes(each)));
  told.at = told.views.indexOf(wanted);
}

/** States each message once, when it is sent, with all its receivers. */
function textsOf({happened}) {
  if (!happened.length) return ['An internal event that does not affect this transaction.'];
  const receivers = new Map();
  for (const {text} of happened.every(isDelivery) ? happened : happened.filter(each => !isDelivery(each))) {
    const [, what = text, to] = /^Sent: (.*) \(to (.*)\)\.$/.exec(text) ?? [];
    receivers.set(what, to && [...receivers.get(what) ?? [], to]);
  }
  return [...receivers].map(([what, to]) => to ? `${what} (to ${[...new Set(to)].join(', ')}).` : what);
}

function since(seconds) {
  if (seconds < 0) return 'before the transaction starts';
  return seconds < 1 ? `${(seconds * 1000).toFixed(seconds < 0.01 ? 2 : 1)} ms into the transaction` : `${seconds.toFixed(2)} s into the transaction`;
}

/** From the edge of one box to that of another. */
function arrow(from, to, frame, kind) {
  if (!from || !to) return [];
  const [a, b] = [from, to].map(each => {
    const box = each.getBoundingClientRect();
    return {x: box.x - frame.x + box.width / 2, y: box.y - frame.y + box.height / 2, w: box.width / 2 + 2, h: box.height / 2 + 3};
  });
  const [dx, dy] = [b.x - a.x, b.y - a.y];
  const edge = box => Math.min(1, box.w / (Math.abs(dx) || 1e-9), box.h / (Math.abs(dy) || 1e-9));
  const start = {x: a.x + dx * edge(a), y: a.y + dy * edge(a)};
  const end = {x: b.x - dx * edge(b), y: b.y - dy * edge(b)};
  const length = Math.hypot(end.x - start.x, end.y - start.y) || 1;
  const [ux, uy] = [(end.x - start.x) / length, (end.y - start.y) / length];
  const line = document.createElementNS(SVG, 'path');
  line.setAttribute('class', kind);
  line.setAttribute('d', `M${start.x} ${start.y}L${end.x} ${end.y}M${end.x - 8 * ux + 4 * uy} ${end.y - 8 * uy - 4 * ux}L${end.x} ${end.y}L${end.x - 8 * ux - 4 * uy} ${end.y - 8 * uy + 4 * ux}`);
  return [line];
}
