// The start page: the bundled scenarios by group, with a search box.
import {$, make} from './dom.js';
import {named} from './link.js';

const ARCHITECTURES = {
  'aurora-global': 'Aurora Global Database',
  'aurora-multi-az': 'Aurora Multi-AZ',
  'self-managed': 'Self-managed database',
  'active-active-lww': 'Active-active, last writer wins',
};

/** Lists the scenarios. Their links carry `model`. */
export function showGallery(scenarios, model) {
  const entries = [];
  for (const title of new Set(scenarios.map(each => each.group))) {
    const group = $('groups').appendChild(make('section'));
    group.append(make('h2', title));
    const list = group.appendChild(make('ul'));
    for (const each of scenarios.filter(one => one.group === title)) {
      const architecture = ARCHITECTURES[/^ *architecture: ([\w-]+)/m.exec(each.text)?.[1]] ?? 'Aurora DSQL';
      const item = list.appendChild(make('li'));
      const link = item.appendChild(make('a'));
      const name = link.appendChild(make('span', '', 'name'));
      name.append(make('code', each.name), make('span', architecture, 'design'));
      link.append(each.question);
      link.href = '#' + named(each.name, model);
      entries.push({item, words: [each.name, each.question, architecture, title].join(' ').toLowerCase()});
    }
  }
  $('search').oninput = () => filter(entries);
}

function filter(entries) {
  const terms = $('search').value.toLowerCase().split(/\s+/).filter(Boolean);
  for (const {item, words} of entries) item.hidden = !terms.every(term => words.includes(term));
  for (const group of $('groups').children) group.hidden = !group.querySelector('li:not([hidden])');
  $('matches').textContent = terms.length ? `${entries.filter(each => !each.item.hidden).length} of ${entries.length} scenarios` : '';
}
