// The web UI: opens a scenario, edits it and runs it. The simulator is behind engine.js.
import {Assessment} from './assessment.js';
import {ask, place, prepare} from './engine.js';
import {course, judged} from './course.js';
import {$, make, unbroken} from './dom.js';
import {drafts, keep} from './drafts.js';
import {Editor} from './editor.js';
import {readScenario} from './file.js';
import {showGallery} from './gallery.js';
import {LINES_MAX, modelNotice, named, pack, unpack} from './link.js';
import {examples} from './own.js';
import {clearResults, markStale, offer, revealRun, showComparison, showDifferences, showRun} from './results.js';
import {Sliders} from './sliders.js';
import {Steps} from './steps.js';

const CHECK_AFTER_MS = 250;
/** Time limit for a run that a link starts, because a link can contain any scenario. */
const UNASKED_MAX_MS = 60_000;

/** The open scenario; null on the start page. Its edited text is in the editor; overrides are as for --set. */
let bundled = null;
const overrides = new Map();
const editor = new Editor($('editor'), () => {
  clearTimeout(checking);
  keepDraft();
  showStaleness();
  checking = setTimeout(onChange, CHECK_AFTER_MS);
}, async () => {
  const [schema, {regions}] = await Promise.all([ask('schema'), ask('regions')]);
  return {schema, places: regions};
});
let checking;
/** The request in progress, the run that is displayed, and the requests of the displayed comparison and assessment. */
let running = null;
let shown = null;
let compared = null;
let assessed = null;

$('place').textContent = place;
prepare();
const [gallery, {model}] = await Promise.all([ask('gallery'), ask('model')]).catch(e => {
  $('main').replaceChildren(make('p', e.message));
  throw e;
});
for (const each of gallery) {
  each.file = each.text;
  each.text = each.text.replace(/^# yaml-language-server.*\n/, ''); // For editors on a disk.
}

const known = [...gallery, ...course(gallery), ...examples];

showGallery(gallery, model);

// ---- opening a scenario

/** The question that a text asks, if it has one on a line of its own. */
const questionOf = text => /^question: ?(.{1,400})/m.exec(text)?.[1].trim().replace(/^(["'])(.*)\1$/, '$2');

/** The name of an opened file keeps its extension, so it never equals the name of a bundled scenario. */
const EXTENSION = /\.(ya?ml|json)$/i;

/** An experiment that is not of the gallery. */
function foreign({name, text}) {
  const isFile = EXTENSION.test(name);
  return {name, group: isFile ? 'File' : 'From a link', question: questionOf(text) ?? name, path: isFile ? name : `${name}.yaml`, text, file: text};
}

/** Returns the address that opens a scenario text. */
const linkTo = async (name, text) => '#' + await pack({name, text, overrides: [], model});

$('open').onclick = () => $('file').click();
$('file').onchange = async () => {
  const [file] = $('file').files;
  if (!file) return;
  try {
    const address = await linkTo(EXTENSION.test(file.name) ? file.name : file.name + '.yaml', await readScenario(file));
    $('unopened').hidden = true;
    history.pushState(null, '', address);
    await onAddress(check);
  } catch (e) {
    $('unopened').textContent = e.message;
    $('unopened').hidden = false;
  }
  $('file').value = ''; // Choosing the same file again must load it again.
};

/** Opens the scenario in the address and calls `begin` to run it. Without one, shows the start page. */
async function onAddress(begin = () => bundled.name === 'commit' && !isEdited() ? steps.start('write') : run(true)) {
  const part = location.hash.slice(1);
  if (bundled && part === written) return;
  clearTimeout(checking);
  let experiment = null;
  try {
    experiment = part ? await unpack(part) : null;
  } catch {
    // Told below, like the name of a scenario that there is not.
  }
  const of = experiment && (known.find(each => each.name === experiment.name) ?? (experiment.text !== undefined && foreign(experiment)));
  $('gallery').hidden = !!of;
  $('bench').hidden = $('share').hidden = $('questions').hidden = !of;
  $('unreadable').hidden = !part || !!of;
  $('unopened').hidden = true;
  cancel();
  bundled = shown = compared = assessed = null;
  assessment.clear();
  steps.close();
  clearResults();
  sliders.clear();
  scrollTo(0, 0);
  if (!of) {
    document.title = 'dsqlsim web UI';
    return listDrafts();
  }
  written = part;
  bundled = of;
  overrides.clear();
  for (const each of experiment.overrides) overrides.set(each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1));
  const draft = drafts.get(draftName());
  editor.text = draft?.behind === part ? draft.text : experiment.text ?? bundled.text;
  const introductory = (examples.includes(of) || of.step) && !part.startsWith('~');
  $('model').textContent = introductory ? '' : modelNotice(experiment.model, model);
  $('model').hidden = !$('model').textContent;
  $('state').textContent = '';
  predict(bundled);
  await (experiment.look ? steps.go(experiment.look) : of.step ? check() : begin());
}

async function listDrafts() {
  const links = [...drafts].map(async ([name, {text, behind}]) => Object.assign(make('a', name), {href: behind ? '#' + behind : await linkTo(name, text)}));
  $('drafts').replaceChildren('Edited in this tab:', ...await Promise.all(links));
  $('drafts').hidden = !drafts.size;
}

/** A step of the course asks for a prediction first. */
function predict({step, next}) {
  $('prediction').hidden = !step;
  $('lesson').hidden = true;
  if (!step) return;
  $('choices').replaceChildren(...step.choices.map((each, i) => {
    const label = make('label');
    label.append(Object.assign(make('input'), {type: 'radio', name: 'prediction', value: i}), each.says);
    return label;
  }));
  $('next').textContent = next ? 'Next step' : 'All scenarios';
  $('next').href = '#' + (next ?? '');
}

function judge(result) {
  if (!bundled.step) return;
  const predicted = document.querySelector('[name=prediction]:checked');
  $('lesson').hidden = false;
  $('lesson-answer').textContent = judged(bundled.step, result.metrics, predicted ? +predicted.value : -1);
}

// ---- the text

const isEdited = () => editor.text !== bundled.text;
const editedPath = () => bundled.name.replace(EXTENSION, '').replace(/-edited$/, '') + '-edited.yaml';
/** An edited file keeps its new name after a reload, so that no report names the original. */
const draftName = () => known.includes(bundled) ? bundled.name : editedPath();
const keepDraft = () => keep(draftName(), isEdited() ? {text: editor.text, behind: written} : null);
/** Results name the file that they come from. */
const asked = () => ({
  path: isEdited() ? editedPath() : bundled.path,
  text: isEdited() ? editor.text : bundled.file,
  overrides: [...overrides].map(each => each.join('=')),
});

async function onChange() {
  if (running?.unasked && running.text !== editor.text) cancel(); // It is about what was there before.
  steps.changed();
  await Promise.all([check(), address()]).catch(e => $('state').textContent = e.message);
}

let checks = 0;
async function check() {
  const own = ++checks;
  const title = bundled.step || examples.includes(bundled) ? bundled.group : `${bundled.group}: ${bundled.name}`;
  $('group').textContent = isEdited() ? title + ' (edited)' : title;
  showStaleness();
  $('reset').hidden = !isEdited() && !overrides.size;
  $('restore').hidden = (drafts.get(draftName())?.text ?? editor.text) === editor.text;
  $('settings').textContent = overrides.size ? `Overrides: ${[...overrides].map(each => each.join(' = ')).join(', ')}.` : '';
  const untitled = questionOf(bundled.text) ? editedPath() : bundled.question; // A deleted question no longer applies.
  document.title = isEdited() ? questionOf(editor.text) ?? untitled : bundled.question;
  $('question').replaceChildren(...unbroken(document.title));
  const {problems} = await ask('check', asked());
  if (own !== checks) return !problems.length; // The text has changed since, and is looked at anew.
  editor.mark(problems.filter(each => each.line > 0 && !each.file.startsWith('--set')));
  $('problems').replaceChildren(...problems.map(each => {
    const item = make('li');
    const inText = each.line > 0 && !each.file.startsWith('--set');
    const button = item.appendChild(make(inText ? 'button' : 'span', (inText ? `Line ${each.line}: ` : each.file + ': ') + each.message));
    if (inText) button.onclick = () => editor.go(each.line, each.column);
    return item;
  }));
  return !problems.length;
}

/** Replaces the text. The browser's Back button returns to the previous text and its overrides. */
async function replaceText(text, keptOverrides) {
  await address();
  if (isEdited()) keep(draftName(), {text: editor.text, overrides: [...overrides]});
  history.pushState(null, '', location.hash);
  editor.text = text;
  overrides.clear();
  for (const each of keptOverrides) overrides.set(...each);
  await onChange();
}

$('reset').onclick = () => replaceText(bundled.text, []);
$('restore').onclick = () => replaceText(drafts.get(draftName()).text, drafts.get(draftName()).overrides ?? [...overrides]);

// The file has the name that the report's command uses. That command passes the overrides.
$('save-scenario').onclick = () => {
  const {path, text, overrides} = asked();
  const notes = path.endsWith('.json') ? [] : overrides.map(each => `\n# Run with --set ${each.replace(/\s/g, ' ')}\n`);
  const link = make('a');
  offer(link, path.split('/').pop(), text + notes.join(''), 'application/yaml');
  link.click();
};

// ---- running

function cancel() {
  clearTimeout(running?.end);
  running?.abort();
  running?.watcher?.stop();
  running = null;
  $('cancel').hidden = $('progress').hidden = true;
}

/**
 * Sends a long request, with a progress bar and a Cancel button. Returns undefined if it fails or another request replaces it.
 * A request that a link started (`unasked`) has a time limit. A `watcher` has `begin()`, `event(partial)` and `stop()`.
 */
async function work(name, body, unasked = false, watcher = undefined) {
  const what = JSON.stringify([name, body]);
  if (running?.what === what) {
    clearTimeout(running.end);
    running.unasked = false;
    return; // Whoever asked first is answered.
  }
  cancel();
  const own = running = Object.assign(new AbortController(), {what, unasked, watcher, text: editor.text});
  if (unasked && (isEdited() || overrides.size)) {
    const why = new Error('Stopped after one minute, because a link started this run. Press Run to run it to the end.');
    own.end = setTimeout(() => own.abort(why), UNASKED_MAX_MS);
  }
  $('state').textContent = '';
  $('progress').value = 0;
  $('cancel').hidden = $('progress').hidden = false;
  let answer;
  try {
    address();
    if (!await check()) throw new Error('The scenario has errors. They are listed below the editor.');
    if (own !== running) return;
    watcher?.begin();
    answer = await ask(name, body, share => $('progress').value = share, own.signal, watcher?.event);
    if (own !== running) return;
    $('state').textContent = 'Done.';
  } catch (e) {
    if (own !== running) return;
    $('state').textContent = e.message;
  }
  cancel();
  return answer;
}

/** `unasked` is true for what a link begins by itself. */
async function run(unasked = false) {
  const wanted = asked();
  const previous = shown?.wanted;
  const answer = await work('run', wanted, unasked);
  if (!answer) return;
  show({...answer, wanted});
  if (!unasked && !bundled.step) revealRun(); // A step of the course has its answer beside the Run button.
  if (!previous || keyOf(previous) === keyOf(wanted)) return;
  const differences = await work('diff', {...wanted, previous});
  if (differences) showDifferences(differences, answer.name);
}

$('ranges').onclick = async () => {
  const wanted = asked();
  const answer = await work('ranges', wanted);
  if (answer) show({...answer, wanted, ranged: true});
};

$('compare').onclick = async () => {
  const request = asked();
  const found = await work('compare', request);
  if (!found) return;
  compared = request;
  showComparison(found);
  showStaleness();
};

const assessment = new Assessment(linkTo);

/** `alternative` names a second architecture to assess. */
async function assess(alternative = '') {
  const request = {...asked(), alternative, until: $('until').value};
  const found = await work('assess', request, false, {
    begin: () => {
      assessed = request;
      assessment.begin();
      showStaleness();
    },
    event: ({stage, cell, partial}) => {
      if (cell) assessment.add(cell);
      else if (partial) assessment.show(JSON.parse(partial), alternative);
      else $('state').textContent = `Simulating: ${stage}`;
    },
    stop: () => assessment.stop(),
  });
  if (found) assessment.show(found, alternative);
}

$('assess').onclick = () => assess();
$('alternative').onchange = () => assess($('alternative').value);
$('close-assessment').onclick = () => {
  if (running?.watcher) $('cancel').click();
  assessment.clear();
};

const steps = new Steps({
  ask: (name, body) => name === 'step' ? work(name, body) : ask(name, body),
  experiment: asked,
  replace: text => {
    editor.text = text;
    keepDraft();
    onChange();
  },
  moved: () => address(),
});
$('step').onclick = () => steps.open();

$('assess-shop').onclick = async event => {
  event.preventDefault();
  history.pushState(null, '', '#' + named('shop', model));
  await onAddress(assess);
};

$('run').onclick = () => run();
$('cancel').onclick = () => {
  cancel();
  $('state').textContent = 'Cancelled.';
};
addEventListener('keydown', event => {
  if (event.key === 'Enter' && (event.ctrlKey || event.metaKey) && !$('bench').hidden) run();
});

// ---- results

const sliders = new Sliders({
  overrides,
  problem: async (id, value) => {
    const body = asked();
    const others = body.overrides.filter(one => !one.startsWith(id + '='));
    return (await ask('check', {...body, overrides: [...others, `${id}=${value}`]})).problems[0]?.message;
  },
  changed: () => run(),
});

function show(result) {
  showRun(result);
  shown = result;
  judge(result);
  sliders.show(result);
  showStaleness();
}

const keyOf = ({text, overrides}) => JSON.stringify([text, overrides]);

function showStaleness() {
  const differs = request => !!request && keyOf(request) !== keyOf(asked());
  markStale(differs(shown?.wanted), differs(compared), differs(assessed));
}

// ---- the link

/** What this page last wrote into its own address. */
let written = '';

/** Keeps the experiment in the address, so that it can be copied, and survives a reload. */
async function address() {
  const [of, text] = [bundled, editor.text];
  if (!of || text.split('\n').length > LINES_MAX) return;
  const part = await pack({
    name: isEdited() ? draftName() : bundled.name,
    text: isEdited() || !known.includes(bundled) ? text : undefined,
    overrides: asked().overrides,
    look: steps.look,
    model,
  });
  if (of !== bundled || text !== editor.text || location.hash.slice(1) !== written) return; // The user has typed or navigated since.
  written = part;
  history.replaceState(null, '', '#' + part);
  if (drafts.get(draftName())?.text === text) keep(draftName(), {text});
}

$('share').onclick = async () => {
  await address();
  const copied = await navigator.clipboard?.writeText(location.href).then(() => true, () => false);
  $('share').textContent = copied ? 'Copied' : 'Copy the address bar';
  setTimeout(() => $('share').textContent = 'Copy link', 2000);
};

// Following this link would remove the scenario from the address.
document.querySelector('.skip').onclick = event => {
  event.preventDefault();
  $('main').focus();
};

addEventListener('hashchange', () => onAddress());
await onAddress();
