// Displays the result of a run or a comparison. The simulator supplies the wording, so the page agrees with the reports.
import {$, make, unbroken} from './dom.js';

const MAIN_METRICS = /^(rpo|lost|rto|availability-time|abort-rate|throughput|violations)\b/;

/** Shows a run. `before` is the previous run, or null. */
export function showRun(result, before) {
  $('waiting').hidden = true;
  $('answered').hidden = $('full').hidden = false;
  document.querySelector('.top').className = 'top ' + result.status.tone;
  showBadge($('badge'), result.status);
  $('tally').textContent = result.tally;
  $('failures').className = result.status.tone;
  $('failures').replaceChildren(...result.failures.map(each => make('li', each)));
  $('gist').replaceChildren(...unbroken(result.answer));
  $('figures').replaceChildren(...result.figures.map(each => card(each, before?.figures.find(one => one.label === each.label))));
  $('restores').replaceChildren(...result.restores.map(each => make('p', each)));
  $('sure').hidden = !result.sure;
  $('sure').textContent = result.sure;
  $('ranges').hidden = !!result.ranged || !result.sure;
  showErrors(result);
  $('warnings').replaceChildren(...result.warnings.map(each => make('li', each)));
  $('identity').textContent = `${result.architecture}, seed ${result.seed}, fingerprint ${result.fingerprint}, model ${result.model}`;
  showDifferences(before, result);
  showReport(result);
}

/** Removes all results, as when another scenario is opened. */
export function clearResults() {
  $('answered').hidden = $('full').hidden = $('designs').hidden = true;
  $('waiting').hidden = false;
  document.querySelector('.top').className = 'top';
}

/** Dims the results that do not belong to the scenario in the editor. */
export function markStale(run, comparison, assessment) {
  $('stale').hidden = !run;
  $('designs-stale').hidden = !comparison;
  $('assessment-stale').hidden = !assessment;
  const parts = {answer: run, compared: run, full: run, 'designs-result': comparison, 'assessment-result': assessment, document: assessment};
  for (const [id, stale] of Object.entries(parts)) {
    $(id).classList.toggle('stale', stale);
    $(id).ariaDisabled = stale ? 'true' : null;
  }
  document.querySelector('.top').classList.toggle('outdated', run);
}

export function showBadge(element, {label, tone}) {
  element.textContent = label;
  element.className = 'outcome-badge ' + tone;
}

function showErrors({errors, replications}) {
  const rows = errors.map(each => [each.cause, each.sqlstate, each.attempts, each.transactions]);
  const title = replications > 1 ? 'Error (first run)' : 'Error';
  $('errors').replaceChildren(...rows.length ? [table(title, rows, ['SQLSTATE', 'Attempts', 'Failed transactions'])] : []);
}

function card(figure, earlier) {
  const item = make('li', '', 'card ' + figure.tone);
  const value = make('span', figure.value, 'value');
  item.append(make('span', figure.label, 'label'), value);
  if (figure.objective) {
    value.append(' ', make('span', figure.status, 'tag'));
    item.append(make('span', 'Objective: ' + figure.objective, 'goal'));
  }
  item.append(make('span', figure.note, 'note'));
  if (earlier && earlier.value !== figure.value) item.append(make('span', 'Previous: ' + earlier.value.replace(' ', '\u00a0'), 'before'));
  return item;
}

/** Wraps a table that may be wider than the page, so that the keyboard can scroll it. */
export function scrolled(table, name) {
  const around = make('div', '', 'scroll');
  around.tabIndex = 0;
  around.role = 'region';
  around.ariaLabel = name;
  around.append(table);
  return around;
}

function table(title, rows, columns = ['Previous', 'Now']) {
  const all = make('table');
  const head = all.createTHead().insertRow();
  for (const each of [title, ...columns]) {
    head.append(Object.assign(make('th', each, each === title ? '' : 'n'), {scope: 'col'}));
  }
  const body = all.createTBody();
  for (const [name, ...values] of rows) {
    const row = body.insertRow();
    row.append(Object.assign(make('th', name), {scope: 'row'}), ...values.map(each => make('td', each, 'n')));
  }
  return scrolled(all, title);
}

// ---- changes since the previous run

function showDifferences(before, now) {
  $('compared').hidden = !before;
  if (!before) return;
  const values = result => new Map(result.assumptions.map(each => [each.id, each.value]));
  const [old, current] = [values(before), values(now)];
  const settings = [...new Set([...old.keys(), ...current.keys()])].filter(id => old.get(id) !== current.get(id))
    .map(id => [id, old.get(id) ?? 'not used', current.get(id) ?? 'not used']);
  const metrics = [...new Set([...Object.keys(before.shown), ...Object.keys(now.shown)])]
    .filter(name => before.shown[name] !== now.shown[name])
    .map(name => [name, before.shown[name] ?? '-', now.shown[name] ?? '-']);
  const blocks = reasons(before, now).map(each => make('p', each, 'strong'));
  if (before.wanted.text !== now.wanted.text) blocks.push(make('p', 'The scenario text changed.'));
  if (settings.length) blocks.push(table('Parameter', settings));
  if (before.fingerprint === now.fingerprint) {
    blocks.push(make('p', 'Both runs have the same fingerprint, so the simulated behaviour is identical.'));
  } else if (metrics.length) {
    const main = metrics.filter(([name]) => MAIN_METRICS.test(name));
    if (main.length) blocks.push(table('Key metric', main.slice(0, 12)));
    const all = make('details');
    all.append(make('summary', `All ${metrics.length} changed metrics`), table('Metric', metrics));
    blocks.push(all);
  }
  $('differences').replaceChildren(...blocks);
}

/** Describes each RTO that changed, with the recovery phases that changed most. */
function reasons(before, now) {
  return now.recoveries.flatMap(each => {
    const old = before.recoveries.find(one => one.what === each.what);
    if (!old || old.time === each.time) return [];
    const phases = [...new Set([...Object.keys(old.parts ?? {}), ...Object.keys(each.parts ?? {})])]
      .map(part => ({part, by: Math.abs((each.parts?.[part] ?? 0) - (old.parts?.[part] ?? 0))}))
      .sort((a, b) => b.by - a.by).slice(0, 2).filter(one => one.by > 0.02)
      .map(({part}) => `${each.labels?.[part] ?? old.labels[part]} from ${old.shown?.[part] ?? '0 s'} to ${each.shown?.[part] ?? '0 s'}`);
    return [`RTO (${each.what}) changed from ${old.time} to ${each.time}${phases.length ? `: ${phases.join(', ')}` : ''}.`];
  }).slice(0, 3);
}

// ---- comparison of architectures

export function showComparison(found) {
  $('designs').hidden = false;
  showBadge($('designs-badge'), found.status);
  $('designs-answer').textContent = found.answer;
  $('designs-objectives').textContent = found.objectives;
  const all = make('table', '', 'stacks');
  const head = all.createTHead().insertRow();
  for (const each of [found.title, ...found.designs]) head.append(Object.assign(make('th', each), {scope: 'col'}));
  const body = all.createTBody();
  for (const {title, cells} of found.rows) {
    const row = body.insertRow();
    row.append(Object.assign(make('th', title), {scope: 'row'}), ...cells.map((each, i) => {
      const cell = make('td', each, {PASS: 'good judged', FAIL: 'bad judged', UNKNOWN: 'unsure judged'}[each.split(' ')[0]]);
      cell.dataset.column = found.designs[i];
      return cell;
    }));
  }
  $('designs-table').replaceChildren(scrolled(all, 'Architectures side by side'));
  $('designs-failures').replaceChildren(...found.failures.map(each => make('li', each)));
  $('designs-causes').replaceChildren(...found.causes.map(each => make('li', each)));
  $('designs-spared').hidden = !found.untested.length;
  $('designs-untested').replaceChildren(...found.untested.map(each => make('li', each)));
  $('designs-adapted').hidden = !found.changes.length;
  $('designs-changes').replaceChildren(...found.changes.map(each => make('li', `${each.design}: ${each.text}`)));
  $('designs-report').replaceChildren(framed(found.report, 'Full comparison'));
  $('designs').scrollIntoView({block: 'start'});
}

// ---- embedded reports

/** Shows a report in a sandboxed frame. */
export function framed(report, title) {
  const frame = make('iframe');
  frame.title = title;
  frame.setAttribute('sandbox', 'allow-scripts');
  frame.addEventListener('load', () => frame.contentWindow.postMessage(report, '*'), {once: true});
  frame.src = 'frame.html';
  return frame;
}

/** Reports link to the web UI on the reader's machine, unless this page is configured with its own address. */
const addressed = report => document.documentElement.dataset.address
  ? report.replaceAll('http://127.0.0.1:8137/#', document.documentElement.dataset.address + '#') : report;

function showReport(result) {
  $('report').replaceChildren(framed(result.report, 'Full report'));
  URL.revokeObjectURL($('save').href);
  $('save').href = URL.createObjectURL(new Blob([addressed(result.report)], {type: 'text/html'}));
  $('save').download = result.name + '.html';
}
