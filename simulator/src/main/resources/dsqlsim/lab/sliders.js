// Sliders for model parameters, within the plausible range of each.
import {$, make, notify} from './dom.js';
import {edit, editor} from './scenario.js';
import {isWaiting} from './work.js';

const SECONDS = {ns: 1e-9, us: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600, d: 86400};
const BYTES = {B: 1, KiB: 1024, MiB: 1 << 20, GiB: 1 << 30, kB: 1e3, MB: 1e6, GB: 1e9, TB: 1e12};
const STEPS = 60;
const CONFIDENCE = ['inferred', 'measured', 'engineer', 'documented'];
const MAIN_SLIDERS = 3;
const TITLES = {
  'membership.detect': 'Region failure detection time',
  'membership.vote-time': 'Region eviction vote time',
  'membership.stable-time': 'Stable time before a region is readmitted',
  'adjudicator.lease': 'Leader lease duration',
  'adjudicator.election-timeout': 'Leader election timeout',
  'adjudicator.takeover-timeout': 'Cross-region takeover timeout',
  'aurora.failover-detect': 'Writer failure detection time',
  'aurora-global.failover-time': 'Global Database failover time',
  'aurora.dns-update': 'DNS update time',
  'aurora-global.dns-update': 'DNS update time of the global endpoint',
  'aurora.major-upgrade-time': 'Duration of a major version upgrade',
  'aurora.minor-upgrade-time': 'Duration of a minor version upgrade',
  'aurora.green-apply-rate': 'Rows that green applies per second',
  'aurora.blue-green-time': 'Blue/green switchover time',
  'aurora-global.blue-green-time': 'Blue/green switchover time',
  'backup.restore-time': 'Restore time, excluding the data',
  'backup.restore-bandwidth': 'Data restored per second',
  'backup.repoint': 'Time to move clients to the new cluster',
};
/** Parameters that affect every transaction. Others get a slider only if they affect a recovery in the run. */
const ALWAYS = {
  'network.zone': 'Latency between zones',
  'network.region': 'Latency between regions',
  'query-processor.statement-time': 'Statement processing time',
  'query-processor.write-time': 'Additional time for a write statement',
  'engine.statement-time': 'Statement processing time',
  'engine.write-time': 'Additional time for a write statement',
  'adjudicator.check-time': 'Conflict check time',
  'journal.persist': 'Disk write latency',
  'aurora.persist': 'Disk write latency',
  'self-managed.persist': 'Disk write latency',
  'storage.read-time': 'Row read time',
};
/** Timers that race each other. The shorter one limits the effect of the other, so both are offered together. */
const RIVALS = {'membership.detect': 'adjudicator.takeover-timeout', 'adjudicator.takeover-timeout': 'membership.detect'};
/** Only one of the parameters of these phases applies to a run, and the run names it as the phase's timer. */
const TIMER_ONLY = ['upgrade', 'switchover'];
/** A recovery phase below this share of its outage gets no slider. */
const WORTH = 0.01;
const CONFIDENCE_LABELS = {inferred: 'Assumed', measured: 'Measured', engineer: 'Stated by an AWS engineer', documented: 'Documented'};

/** A quantity of the language, {numbers, unit}: 3s, x1.5, 100/s, 2%, or a range such as 30ms..60ms; nothing if it is none. */
function parsed(text) {
  const found = text.split('..').map(each => /^(x?)(-?\d+(?:\.\d+)?)([A-Za-z%/]*)$/.exec(each));
  if (found.some(each => !each)) return null;
  const [, times, , suffix] = found[0];
  const scale = SECONDS[suffix] ? 's' : BYTES[suffix] ? 'B' : times + suffix;
  return {scale, numbers: found.map(([, , number, unit]) => number * (SECONDS[unit] ?? BYTES[unit] ?? 1))};
}

function rounded(number) {
  return String(+number.toPrecision(2));
}

function written(numbers, scale, whole) {
  return numbers.map(number => {
    const size = Math.abs(number);
    if (scale === 's') {
      const unit = size === 0 ? 's' : size < 1e-3 ? 'us' : size < 1 ? 'ms' : size < 120 ? 's' : size < 7200 ? 'm' : 'h';
      return rounded(number / SECONDS[unit]) + unit;
    }
    if (scale === 'B') {
      const unit = size < 1024 ? 'B' : size < BYTES.MiB ? 'KiB' : size < BYTES.GiB ? 'MiB' : 'GiB';
      return rounded(number / BYTES[unit]) + unit;
    }
    const text = whole ? String(Math.round(number)) : rounded(number);
    return scale === 'x' ? 'x' + text : text + scale;
  }).join('..');
}

/** From 0 to 1 as a quantity between two others: in equal ratios where both are above 0 and far apart. */
function between(low, high, at) {
  return low > 0 && high / low > 5 ? low * (high / low) ** at : low + (high - low) * (low === 0 ? at ** 2 : at);
}

function positionOf(low, high, number) {
  let nearest = 0;
  for (let step = 0; step <= STEPS; step++) {
    if (Math.abs(between(low, high, step / STEPS) - number) < Math.abs(between(low, high, nearest / STEPS) - number)) nearest = step;
  }
  return nearest;
}

/** The texts that a slider goes through, and which is the one that the run began with; nothing if there is no such range. */
function scaleOf(assumption) {
  const low = parsed(assumption.low);
  const high = parsed(assumption.high);
  if (!low || !high || low.scale !== high.scale && low.numbers[0] !== 0 || low.numbers.length !== high.numbers.length) return null;
  const standard = parsed(assumption.default) ?? parsed(/\((?:p50 )?(.+?),/.exec(assumption.default)?.[1] ?? '');
  if (!standard) return null;
  const whole = /^\d+$/.test(assumption.low + assumption.high + assumption.default);
  const texts = [];
  for (let step = 0; step <= STEPS; step++) {
    texts.push(written(low.numbers.map((each, i) => between(each, high.numbers[i], step / STEPS)), high.scale, whole));
  }
  texts[0] = assumption.low;
  texts[STEPS] = assumption.high;
  const at = positionOf(low.numbers[0], high.numbers[0], standard.numbers[0]);
  texts[at] = assumption.default;
  return {texts, at};
}

/** The recovery phases that matter in a run, with the longest time spent in each, and the phase that each timer ended. */
function phasesOf({recoveries, metrics}) {
  const spent = {};
  const fired = new Map();
  for (const {parts = {}, timers = {}, labels} of recoveries) {
    const whole = Object.values(parts).reduce((sum, each) => sum + each, 0);
    for (const [part, seconds] of Object.entries(parts).filter(([, each]) => each > WORTH * whole)) {
      const byOperator = part === 'detect' && 'restore' in parts; // The scenario states when a mistake is noticed.
      if (!byOperator && !TIMER_ONLY.includes(part)) spent[part] = Math.max(spent[part] ?? 0, seconds);
      if (timers[part] && seconds > (fired.get(timers[part])?.seconds ?? 0)) fired.set(timers[part], {seconds, phase: labels[part]});
    }
  }
  // A leader change that was too short to count as an outage still gets sliders.
  if (!Object.keys(spent).length && !fired.size) spent.elect = metrics['failover-gap'] ?? 0;
  return {spent, fired};
}

/** The parameters that get a slider: first those in `main`, then by the length of their phase, then the least certain. */
function ranked(assumptions, {spent, fired}, main) {
  const rank = each => [+main.includes(each.id), -main.indexOf(each.id), fired.get(each.id)?.seconds ?? spent[each.part] ?? 0, -CONFIDENCE.indexOf(each.confidence)];
  return assumptions.filter(each => (main.includes(each.id) || fired.has(each.id) || spent[each.part] || each.id in ALWAYS) && each.low && scaleOf(each))
    .sort((a, b) => rank(b).map((each, i) => each - rank(a)[i]).find(Boolean) ?? 0);
}

/** The sliders of the open scenario, by id. A slider keeps its place from run to run, and new ones are appended. */
const rows = new Map();
/** The latest check of the scenario's text. */
let checked = {};

// The reason for a refused value stays until the text changes.
editor.onChange(() => rows.forEach(row => row.error.textContent = ''));

export function clearSliders() {
  rows.clear();
  $('changes').hidden = true;
  $('sliders').replaceChildren();
  $('others').replaceChildren();
}

/** Offers the parameters that matter in a run. */
export function showSliders(result) {
  const phases = phasesOf(result);
  const main = [...result.deciding.flatMap(id => [id, RIVALS[id]]), ...checked.changed ?? []];
  ranked(result.assumptions, phases, main).forEach((each, i) => {
    const isNew = !rows.has(each.id);
    if (isNew) rows.set(each.id, new Slider(each));
    const {element} = rows.get(each.id);
    const important = main.includes(each.id) || !result.outage && i < MAIN_SLIDERS && phases.spent[each.part];
    if (isNew) $(important ? 'sliders' : 'others').append(element);
    else if (important && !$('more').open && element.parentElement === $('others')) $('sliders').append(element);
  });
  const inFile = result.deciding.filter(id => !rows.has(id));
  $('deciding').textContent = inFile.length ? `The outage depends on ${inFile.join(' and ')}, which you set in the scenario.`
    : result.outage && !result.deciding.length ? 'No single parameter decides this outage. The report names its cause.'
    : 'Move a slider or type a value. This edits the scenario and runs it again.';
  for (const [id, row] of rows) row.fired.textContent = phases.fired.has(id) ? `This timer ended the ${phases.fired.get(id).phase} phase` : '';
  $('changes').hidden = !rows.size && !inFile.length;
  $('more').hidden = !$('others').children.length;
  showValues(checked);
}

/** Shows the values that a check has found in effect. A text with errors has none. */
export function showValues(found) {
  checked = found;
  $('changes').inert = $('changes').classList.toggle('stale', !found.ok);
  if (!found.ok) return;
  notify('coupled', found.coupled.map(each => each + '.').join(' '));
  for (const [id, row] of rows) row.show(found.values[id], found.changed.includes(id));
}

/** One parameter: a slider over its plausible range, and a text field that accepts any valid value. */
class Slider {
  element = make('div', '', 'slider');
  fired = make('span', '', 'fired');
  error = make('p', '', 'error', {role: 'alert'});
  #assumption; #texts; #default; #range; #field;
  /** The user's latest input that is not yet in the scenario's text; null without one. */
  #input = null;

  constructor(assumption) {
    const {id, confidence, low, high, note, source} = this.#assumption = assumption;
    ({texts: this.#texts, at: this.#default} = scaleOf(assumption));
    this.#range = make('input', [], '', {type: 'range', id: 'set-' + id, min: 0, max: STEPS});
    this.#field = make('input', [], '', {type: 'text', id: 'value-' + id, ariaLabel: `Value of ${id}`, spellcheck: false, autocomplete: 'off'});
    const label = make('label', TITLES[id] ?? ALWAYS[id] ?? id, '', {htmlFor: this.#range.id});
    const summary = make('summary', `${id}. ${CONFIDENCE_LABELS[confidence]}; plausible from ${low} to ${high}.`, '', {id: 'about-' + id});
    const about = make('details', [summary, `${note} Default: ${assumption.default}. Source: ${source}.`], 'hint');
    this.#range.setAttribute('aria-describedby', summary.id);
    this.element.append(make('div', [label, this.fired], 'name'), this.#range, this.#field, this.error, about);
    this.element.addEventListener('input', event => this.#input = event);
    this.element.addEventListener('focusout', () => this.#input = null);
    this.#range.oninput = () => this.#field.value = this.#range.ariaValueText = this.#texts[this.#range.value];
    this.#range.onchange = () => this.#set(this.#towardsDefault(+this.#range.value));
    this.#field.onchange = () => this.#set([this.#field.value.trim()]);
  }

  /** `changed` is true if the value differs from that of the scenario as it was opened. */
  show(value, changed) {
    this.element.classList.toggle('moved', changed);
    if (this.#input) return;
    this.#field.value = this.#range.ariaValueText = value;
    const number = parsed(value.replace(/\s/g, ''))?.numbers[0];
    const [low, high] = [this.#assumption.low, this.#assumption.high].map(each => parsed(each).numbers[0]);
    if (this.#texts[this.#range.value] === value) return;
    if (value === this.#assumption.default) this.#range.value = this.#default;
    else if (number !== undefined) this.#range.value = positionOf(low, high, number);
  }

  /** If another setting forbids the chosen value, the slider stops at the nearest valid one. */
  #towardsDefault(step) {
    return step > this.#default ? this.#texts.slice(this.#default, step + 1).reverse() : this.#texts.slice(step, this.#default + 1);
  }

  /** Writes the first valid one of some values into the scenario, and runs it. */
  async #set(values) {
    const input = this.#input;
    const problem = await edit('set', ...values.map(value => ({id: this.#assumption.id, value})));
    if (this.#input === input) this.#input = null;
    this.error.textContent = problem ? `${values[0] || 'The change'} was not applied: ${problem}` : '';
    if (!problem && !isWaiting()) $('run').onclick(); // A real click would submit the next field while it is being typed.
  }
}
