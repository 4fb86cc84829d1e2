// The form on the start page. The simulator turns its values into the scenario that `dsqlsim init` writes.
import {$, make} from './dom.js';
import {ask} from './engine.js';

const FIELDS = ['regions', 'load', 'failure', 'rto', 'rpo'];

/** Fills the form's lists from the answer to `regions`. `open` receives the text of each scenario that the form writes. */
export function showStarter({regions, sets}, open) {
  const option = ({name, city}) => make('option', `${name} (${city})`, '', {value: name});
  const setOf = name => sets.map(set => [...set.documented, ...set.assumed]).find(members => members.includes(name));
  const peers = regions.filter(({name}) => setOf(name));
  const [first, second, third] = ['starter-regions', 'starter-second', 'starter-third'].map($);
  first.append(...regions.filter(each => each.dsql).map(option));
  for (const each of [second, third]) each.append(...peers.map(option));
  [first.value, second.value] = ['us-east-1', 'us-east-2'];

  // Until the user chooses a second region, it is a neighbour that can form a cluster with the first, or none.
  first.onchange = () => second.value = setOf(first.value)?.find(name => name !== first.value && name !== third.value) ?? '';
  second.onchange = () => first.onchange = null;

  $('starter').oninput = () => showProblems({});
  $('starter').onsubmit = async event => {
    event.preventDefault();
    const quantity = (field, unit) => $('starter-' + field).valueAsNumber + unit;
    const {text, problems = {}} = await ask('starter', {
      regions: [first, second, third].map(each => each.value).filter(Boolean),
      load: quantity('load', '/s'),
      failure: $('starter-failure').value,
      rto: quantity('rto', 's'),
      rpo: quantity('rpo', 's'),
    }).catch(e => ({problems: {request: e.message}}));
    showProblems(problems);
    if (text) await open(text);
  };
}

/** Shows the reasons by field, and moves the focus to the first invalid field. */
function showProblems(problems) {
  const titled = ([field, reason]) => FIELDS.includes(field) ? `${$('starter-' + field).dataset.title}: ${reason}` : reason;
  $('starter-problems').replaceChildren(...Object.entries(problems).map(each => make('p', titled(each))));
  for (const field of FIELDS) $('starter-' + field).ariaInvalid = field in problems ? 'true' : null;
  $('starter').querySelector('[aria-invalid]')?.focus();
}
