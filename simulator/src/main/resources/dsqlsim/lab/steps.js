// The step view: stops a run at a breakpoint and follows one transaction. The simulator returns all steps at once, so stepping back is free.
import {$, make} from './dom.js';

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
  #page; #told = null; #at = 0; #stepped = ''; #breakpoints = null;

  /**
   * `page` has `ask(name, body)`, which shows progress and can be cancelled; `experiment()`, what is asked about; `replace(text)`, which puts
   * another text into the editor; and `moved()`, called when another step is looked at.
   */
  constructor(page) {
    this.#page = page;
    $('find').onclick = () => this.#find($('breakpoint').value, this.#event());
    $('back').onclick = () => this.#show(this.#at - 1);
    $('forward').onclick = () => this.#show(this.#at + 1);
    $('position').oninput = () => this.#show(+$('position').value);
    $('every').onchange = () => this.go(this.look);
    $('pull').onclick = () => this.#pull();
    $('leave').onclick = () => this.close();
    new ResizeObserver(() => this.#arrows()).observe($('map'));
  }

  /** The place that one is looking at, for a link; undefined if there is none. */
  get look() {
    return this.#told && {
      event: this.#told.views[this.#at].event,
      transaction: this.#told.transaction,
      every: $('every').checked,
    };
  }

  /** Opens it; nothing is run before somebody chooses where to stop. */
  async open() {
    $('steps').hidden = false;
    if (!this.#breakpoints) {
      this.#breakpoints = await this.#page.ask('breakpoints');
      $('breakpoint').replaceChildren(...this.#breakpoints.map(each => new Option(each.words, each.name)));
    }
    this.changed();
  }

  /** Opens it, and goes to the first place of a kind. */
  async start(breakpoint) {
    await this.open();
    $('breakpoint').value = breakpoint;
    await this.#find(breakpoint, 0);
  }

  close() {
    $('steps').hidden = $('stopped').hidden = true;
    $('steps-state').textContent = '';
    if (!this.#told) return;
    this.#told = null;
    this.#page.moved();
  }

  /** The experiment may be another one now than that of the steps. */
  changed() {
    const other = this.#told && this.#stepped !== JSON.stringify(this.#page.experiment());
    $('steps-state').textContent = other ? 'These steps are out of date: the scenario has changed. Press Find next to run it again.' : '';
  }

  /** Goes to a place as `look` tells it. */
  async go(look) {
    if (!look) return;
    await this.open();
    $('every').checked = !!look.every;
    await this.#find('', look.event, look.transaction);
  }

  #event() {
    return this.#told ? this.#told.views[this.#at].event : 0;
  }

  async #find(breakpoint, event, transaction = '') {
    const experiment = this.#page.experiment();
    const told = await this.#page.ask('step', {
      ...experiment, breakpoint, event: Number(event) || 0, transaction: String(transaction), every: $('every').checked,
    });
    if (!told) return;
    if (!told.found || !told.views.length) {
      const words = this.#breakpoints.find(each => each.name === breakpoint)?.words;
      $('steps-state').textContent = words ? `No further match for: ${words}.` : 'This run does not contain that step.';
      return;
    }
    const same = this.#told?.transaction === told.transaction && this.#stepped === JSON.stringify(experiment);
    $('outcome').textContent = told.outcome || (same ? $('outcome').textContent : '');
    if (!told.every) condense(told);
    this.#told = told;
    this.#stepped = JSON.stringify(experiment);
    $('steps-state').textContent = '';
    $('stopped').hidden = false;
    $('followed').textContent = told.title + '.';
    $('position').max = told.views.length - 1;
    const groups = Map.groupBy ? Map.groupBy(told.plugs, each => each.what) : new Map([['', told.plugs]]);
    $('plug').replaceChildren(...[...groups].map(([label, plugs]) => {
      const group = Object.assign(document.createElement('optgroup'), {label});
      group.append(...plugs.map(each => new Option(each.label, each.fault)));
      return group;
    }));
    this.#places();
    this.#list();
    this.#show(told.at);
    $('steps').scrollIntoView({block: 'start'});
  }

  /** The fault begins right after this step; all before it stays as it was. */
  async #pull() {
    const {event, transaction} = this.look;
    const label = $('plug').selectedOptions[0].textContent;
    const {text} = await this.#page.ask('pull', {
      text: this.#page.experiment().text, fault: $('plug').value, nanos: this.#told.views[this.#at].nanos,
    });
    this.#page.replace(text);
    await this.#find('', event, transaction);
    $('steps-state').textContent = `Fault added to the scenario at this step: ${label}. Press Forward to continue, or Run for the full result.`;
  }

  /** Lists all steps. Clicking one selects it. */
  #list() {
    $('all-steps').replaceChildren(...this.#told.views.map((view, i) => {
      const item = make('li');
      item.append(make('span', `${view.seconds.toFixed(4)} s`, 'time'), make('span', textsOf(view).join(' ')));
      item.onclick = () => this.#show(i);
      return item;
    }));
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
    const {views} = this.#told;
    this.#at = Math.max(0, Math.min(views.length - 1, at));
    const view = views[this.#at];
    const began = views.find(each => each.happened.length)?.seconds ?? view.seconds;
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
    this.#page.moved();
  }

  #beliefs() {
    let from = this.#at;
    while (from > 0 && !this.#told.views[from].beliefs) from--;
    const beliefs = this.#told.views[from].beliefs ?? {};
    const places = [...new Set(Object.values(beliefs).flatMap(each => Object.keys(each)))];
    const table = make('table', '', 'dense');
    const head = table.createTHead().insertRow();
    for (const each of ['', ...places]) head.append(Object.assign(make('th', each), {scope: 'col'}));
    const body = table.createTBody();
    for (const [about, held] of Object.entries(beliefs)) {
      const row = body.insertRow();
      row.append(Object.assign(make('th', about), {scope: 'row'}));
      const differ = new Set(Object.values(held).filter(each => each !== DOWN).map(each => each.replace(PROGRESS, ''))).size > 1;
      for (const place of places) row.append(make('td', held[place] ?? '', differ && held[place] && held[place] !== DOWN ? 'differs' : ''));
    }
    $('beliefs').replaceChildren(table);
  }

  // ---- the picture

  /** A column for each region, and in it a row for each role, in the order in which the transaction comes to them. */
  #places() {
    const {nodes} = this.#told;
    const regions = [...new Set(nodes.map(each => each.region))].sort();
    const roles = [...new Set(nodes.map(each => each.role))];
    $('map').style.setProperty('--roles', roles.length);
    $('map').style.setProperty('--regions', regions.length);
    const arrows = document.createElementNS(SVG, 'svg');
    $('map').replaceChildren(...regions.map(region => {
      const place = make('div', '', 'place');
      place.append(make('b', region));
      for (const role of roles) {
        const row = place.appendChild(make('div', '', 'row'));
        const own = nodes.filter(each => each.region === region && each.role === role);
        row.hidden = false;
        row.append(...own.map(each => {
          const chip = make('span', '', 'chip');
          const zone = each.zone.slice(region.length);
          chip.id = 'node-' + each.id;
          chip.title = `${each.name}: ${ROLES[role] ?? role}`;
          chip.append(each.name.split('.')[0].replaceAll('-', ' ') + (zone ? ` ${zone}` : ''), make('i'));
          return chip;
        }));
      }
      return place;
    }), arrows);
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
  return [...receivers].map(([what, to]) => to ? `${what} (to ${to.join(', ')}).` : what);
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
