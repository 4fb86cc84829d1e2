// The web UI's navigation: it opens what the address names, and gives out the open scenario as a link or a file.
import {recheck} from './check.js';
import {askPrediction} from './course.js';
import {$, make, notify} from './dom.js';
import {DRAFT, listDrafts, readDraft} from './drafts.js';
import {ask, place, prepare} from './engine.js';
import {readScenario} from './file.js';
import {showGallery} from './gallery.js';
import {modelNotice, pack} from './link.js';
import {EXTENSION, editedName, resolve} from './origin.js';
import {download} from './results.js';
import {file, isEdited, leave, load, opened, reset, restore, settled, submitField} from './scenario.js';
import {showStarter} from './starter.js';
import {clearView, currentView, openView, showStaleness, steps} from './view.js';

$('place').textContent = place;
prepare();
const [gallery, {model}, breakpoints, regions] = await Promise.all(['gallery', 'model', 'breakpoints', 'regions'].map(name => ask(name))).catch(e => {
  $('main').replaceChildren(make('p', e.message));
  throw e;
});
for (const each of gallery) {
  each.file = each.text;
  each.text = each.text.replace(/^# yaml-language-server.*\n/, '');
}
showGallery(gallery, model);
$('breakpoint').replaceChildren(...breakpoints.map(each => new Option(each.words, each.name)));
$('assess-shop').href = await pack({name: 'shop', shows: ['assess'], model});

/** The address that the form has just opened. The user has asked for its run, so that has no short time limit. */
let submitted = null;
showStarter(regions, async text => location.hash = submitted = await pack({name: 'my-system.yaml', text, model}));

/** Opens the scenario or draft in the address. Without one, shows the start page. */
async function onAddress() {
  const address = location.hash;
  submitField();
  await settled();
  const draft = address.startsWith(DRAFT) ? readDraft(address.slice(DRAFT.length)) : null;
  const link = await resolve(draft?.origin ?? address, gallery)
    .catch(async () => draft && resolve(await pack({name: draft.name, text: ''}), gallery)); // A draft outlives a bundled scenario.
  if (address !== location.hash) return;
  clearView();
  $('gallery').hidden = !!link;
  $('bench').hidden = $('share').hidden = $('questions').hidden = !link;
  $('unreadable').hidden = !address || !!link || address.startsWith(DRAFT);
  notify('notice', !link && address.startsWith(DRAFT) && 'This draft was discarded, or is in another browser. To share a draft, use Copy link.');
  scrollTo(0, 0);
  if (!link) {
    document.title = 'dsqlsim web UI';
    leave();
    return listDrafts();
  }
  load(link.scenario, draft);
  askPrediction(opened);
  notify('model', !draft && (!opened.introductory || address.startsWith('#~')) && modelNotice(link.model, model));
  recheck();
  if (draft) return openView({});
  if (address === submitted) {
    submitted = null;
    $('run').focus();
    return $('run').click();
  }
  if (link.problem) return notify('notice', `The scenario is shown without the link's overrides (${link.overrides.join(', ').slice(0, 400)}): ${link.problem}`);
  return opened.breakpoint && !link.look && !link.shows ? steps.start(opened.breakpoint) : openView(link);
}

$('open').onclick = () => $('file').click();
$('file').onchange = async () => {
  const [chosen] = $('file').files;
  if (!chosen) return;
  try {
    location.hash = await pack({name: EXTENSION.test(chosen.name) ? chosen.name : chosen.name + '.yaml', text: await readScenario(chosen), shows: [], model});
  } catch (e) {
    notify('notice', e.message);
  }
  $('file').value = ''; // Choosing the same file again must load it again.
};

async function switchText(change) {
  await settled();
  change();
  showStaleness();
  recheck();
}

$('reset').onclick = () => switchText(reset);
$('restore').onclick = () => switchText(restore);

$('save-scenario').onclick = async () => {
  await settled();
  download('', file().path.split('/').pop(), file().text).click();
};

$('share').onclick = async () => {
  $('share').textContent = 'Copy link';
  await settled();
  const scenario = isEdited() ? {name: editedName(opened.name), text: file().text} : {name: opened.name, text: opened.bundled ? undefined : opened.text, cell: opened.cell, fix: opened.fix};
  const view = currentView();
  const isDefault = !opened.introductory && !view.look && String(view.shows) === 'run';
  const address = await pack({...scenario, ...isDefault ? {} : view, model}).catch(e => notify('notice', e.message));
  if (!address) return;
  const {href} = new URL(address, location.href);
  const copied = await navigator.clipboard?.writeText(href).then(() => true, () => false);
  notify('notice', ...copied ? [] : ['The browser did not allow copying. Copy the address of ', make('a', 'this link', '', {href}), ' yourself.']);
  if (copied) $('share').textContent = 'Copied';
  setTimeout(() => $('share').textContent = 'Copy link', 2000);
};

// Following this link would remove the scenario from the address.
document.querySelector('.skip').onclick = event => {
  event.preventDefault();
  $('main').focus();
};

addEventListener('hashchange', onAddress);
await onAddress();
