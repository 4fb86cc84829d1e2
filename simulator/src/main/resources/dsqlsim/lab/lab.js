// The web UI: opens a scenario, edits it and runs it. The simulator is behind engine.js.
import {Assessment} from './assessment.js';
import {ask, place, prepare} from './engine.js';
import {course, judged} from './course.js';
import {$, make, unbroken} from './dom.js';
import {Editor} from './editor.js';
import {readScenario} from './file.js';
import {showGallery} from './gallery.js';
import {modelNotice, named, pack, unpack} from './link.js';
import {own} from './own.js';
import {clearResults, markStale, showComparison, showRun} from './results.js';
import {Sliders} from './sliders.js';
import {Steps} from './steps.js';

const CHECK_AFTER_MS = 250;
/** Time limit for a run that a link starts, because a link can contain any scenario. */
const UNASKED_MAX_MS = 60_000;

/** The open scenario. Its edited text is in the editor; overrides are as for --set. */
let bundled = null;
const overrides = new Map();
const editor = new Editor($('editor'), () => {
  clearTimeout(checking);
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

const known = [...gallery, ...course(gallery), own];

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

/** Opens the scenario in the address and calls `begin` to run it. Without one, shows the start page and the example scenario. */
async function onAddress(begin = () => run(true)) {
  const skipped = location.hash === '#main'; // The link to the content names no experiment.
  const part = skipped ? '' : location.hash.slice(1);
  if (bundled && (skipped || part === written)) return;
  let experiment = null;
  try {
    experiment = part ? await unpack(part) : null;
  } catch {
    // Told below, like the name of a scenario that there is not.
  }
  const of = experiment && (known.find(each => each.name === experiment.name) ?? (experiment.text && foreign(experiment)));
  atGallery(!of);
  $('unreadable').hidden = !part || !!of;
  cancel();
  written = part;
  bundled = of || own;
  overrides.clear();
  for (const each of of ? experiment.overrides : []) overrides.set(each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1));
  editor.text = of && experiment.text || bundled.text;
  shown = compared = assessed = null;
  $('unopened').hidden = true;
  assessment.clear();
  steps.close();
  clearResults();
  sliders.clear();
  const introductory = (bundled === own || bundled.step) && !part.startsWith('~');
  $('model').textContent = of && !introductory ? modelNotice(experiment.model, model) : '';
  $('model').hidden = !$('model').textContent;
  $('state').textContent = '';
  predict(bundled);
  scrollTo(0, 0);
  if (!of) {
    await check();
    document.title = 'dsqlsim web UI';
  } else if (experiment.look) {
    await steps.go(experiment.look);
  } else if (of.step) {
    await check();
  } else {
    await begin();
  }
}

function atGallery(is) {
  $('gallery').hidden = !is;
  $('share').hidden = $('questions').hidden = is;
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
/** Results name the file that they come from. */
const asked = () => ({
  path: isEdited() ? bundled.name.replace(EXTENSION, '') + '-edited.yaml' : bundled.path,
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
  const title = bundled.step || bundled === own ? bundled.group : `${bundled.group}: ${bundled.name}`;
  $('group').textContent = isEdited() ? title + ' (edited)' : title;
  showStaleness();
  $('reset').hidden = !isEdited() && !overrides.size;
  $('settings').textContent = overrides.size ? `Overrides: ${[...overrides].map(each => each.join(' = ')).join(', ')}.` : '';
  document.title = isEdited() ? questionOf(editor.text) ?? bundled.question : bundled.question;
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

$('reset').onclick = () => {
  editor.text = bundled.text;
  overrides.clear();
  onChange();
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
    if (!$('gallery').hidden) {
      history.pushState(null, '', '#' + named(bundled.name, model)); // The Back button returns to the start page.
      atGallery(false);
      scrollTo(0, 0);
    }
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
  const wanted = {...asked(), name: bundled.name};
  const answer = await work('run', wanted, unasked);
  if (answer) show({...answer, wanted});
}

$('ranges').onclick = async () => {
  const wanted = {...asked(), name: bundled.name};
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
    onChange();
  },
  moved: () => address(),
});
$('step').onclick = () => steps.open();

/** Makes a link of the start page open its scenario with `begin` instead of a run. */
function startsWith(link, begin) {
  link.onclick = async event => {
    event.preventDefault();
    history.pushState(null, '', '#' + named(link.hash.slice(1), model));
    await onAddress(begin);
  };
}
startsWith($('walk'), () => steps.start('write'));
startsWith($('assess-shop'), () => assess());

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
  showRun(result, result.ranged ? null : shown);
  shown = result;
  judge(result);
  sliders.show(result);
  showStaleness();
}

function showStaleness() {
  const key = ({text, overrides}) => JSON.stringify([text, overrides]);
  const differs = request => !!request && key(request) !== key(asked());
  markStale(differs(shown?.wanted), differs(compared), differs(assessed));
}

// ---- the link

/** What this page last wrote into its own address. */
let written = '';

/** Keeps the experiment in the address, so that it can be copied, and survives a reload. */
async function address() {
  if (!$('gallery').hidden) return;
  const part = await pack({
    name: bundled.name,
    text: isEdited() || !known.includes(bundled) ? editor.text : undefined,
    overrides: asked().overrides,
    look: steps.look,
    model,
  });
  written = part;
  history.replaceState(null, '', '#' + part);
}

$('share').onclick = async () => {
  await address();
  const copied = await navigator.clipboard?.writeText(location.href).then(() => true, () => false);
  $('share').textContent = copied ? 'Copied' : 'Copy the address bar';
  setTimeout(() => $('share').textContent = 'Copy link', 2000);
};

addEventListener('hashchange', () => onAddress());
await onAddress();
