// The results on the page. Each keeps its request, so it knows whether it belongs to the scenario's text.
import {Assessment} from './assessment.js';
import {showLesson} from './course.js';
import {$} from './dom.js';
import {clearResults, markStale, preliminary, revealRun, showComparison, showDifferences, showRun} from './results.js';
import {editor, file, opened, submitField} from './scenario.js';
import {clearSliders, showSliders} from './sliders.js';
import {Steps} from './steps.js';
import {cancel, finish, work} from './work.js';

const assessment = new Assessment();
export const steps = new Steps();

/** The requests of the displayed results: {run, compare, assess}. That of a run can be `ranged`, and has the `previous` file that ran. */
let shown = {};

const isCurrent = request => request?.text === file().text;

export function showStaleness() {
  markStale(...[shown.run, shown.compare, shown.assess].map(each => !!each && !isCurrent(each)));
  steps.showStaleness();
}

function record(name, request) {
  shown[name] = request;
  showStaleness();
}

async function run(ranged = false, unasked = false) {
  const watcher = preliminary();
  const result = await work(ranged ? 'ranges' : 'run', {}, {unasked: unasked && !ranged, watcher});
  if (!result) return false;
  watcher.stop();
  const last = shown.run;
  const isRepeated = last?.text === result.request.text;
  const previous = isRepeated ? last.previous : last && {path: last.path, text: last.text};
  if (!isRepeated) $('compared').hidden = true;
  showRun(result, ranged);
  showSliders(result);
  record('run', {...result.request, ranged, previous});
  if (opened.step) showLesson(opened.step, result.metrics); // The answer stands beside the Run button.
  else if (!unasked) revealRun();
  const differences = previous && $('compared').hidden && await work('diff', {...result.request, previous});
  if (differences) showDifferences(differences, result.name);
  return true;
}

async function compare() {
  const result = await work('compare');
  if (!result) return false;
  showComparison(result);
  record('compare', result.request);
  return true;
}

/** `alternative` names a second architecture to assess. */
async function assess(alternative = '') {
  const result = await work('assess', {alternative, until: $('until').value}, {watcher: {
    begin: request => {
      assessment.begin();
      record('assess', request);
    },
    event: ({stage, cell, partial}) => {
      if (cell) assessment.add(cell);
      else if (partial) assessment.show(JSON.parse(partial), shown.assess);
      else $('state').textContent = `Simulating: ${stage}`;
    },
    stop: () => record('assess', assessment.stop() ?? shown.assess),
  }});
  if (result) assessment.finish(result);
}

export function clearView() {
  finish();
  shown = {};
  assessment.clear();
  steps.close();
  clearResults();
  clearSliders();
}

/** Returns the results that belong to the text, as a link names them: {shows, look, until, alternative}. */
export function currentView() {
  const assessed = isCurrent(shown.assess) && !$('assessment').hidden ? shown.assess : undefined;
  const shows = [isCurrent(shown.run) && (shown.run.ranged ? 'ranges' : 'run'), isCurrent(shown.compare) && 'compare', assessed && 'assess'].filter(Boolean);
  return {shows: shows.length ? shows : undefined, look: steps.look, until: assessed?.until, alternative: assessed?.alternative};
}

/** Computes the results that a link names. The first one that fails, or that the user interrupts, ends this. */
export async function openView({look, shows = look || opened.step ? [] : ['run'], until = 'end', alternative}) {
  if ((shows.includes('run') || shows.includes('ranges')) && !await run(shows.includes('ranges'), true)) return;
  if (look && !await steps.go(look)) return;
  if (shows.includes('compare') && !await compare()) return;
  if (!shows.includes('assess')) return;
  $('until').value = until;
  await assess(alternative);
}

editor.onChange(showStaleness);
$('run').onclick = () => run();
$('ranges').onclick = () => run(true);
$('compare').onclick = compare;
$('assess').onclick = () => assess();
$('alternative').onchange = () => assess($('alternative').value);
$('close-assessment').onclick = () => {
  cancel('assess');
  assessment.clear();
};
// On a touch screen, a button can leave the focus in a field.
addEventListener('click', ({target}) => target.closest('button') && submitField(), {capture: true});
addEventListener('keydown', event => {
  if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey) || $('bench').hidden) return;
  event.preventDefault();
  $('run').click();
});
