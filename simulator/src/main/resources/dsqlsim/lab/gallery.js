// The start page: eight scenarios, the others in a fold, and a search of all.
import {$, make} from './dom.js';
import {named} from './link.js';

/** The title of each architecture, and the other names by which the search finds it. */
const ARCHITECTURES = {
  'aurora-global': ['Aurora Global Database', 'Amazon AWS RDS PostgreSQL pg MySQL'],
  'aurora-multi-az': ['Aurora Multi-AZ', 'Amazon AWS RDS PostgreSQL pg MySQL'],
  'rds-multi-az': ['RDS Multi-AZ', 'Amazon AWS PostgreSQL pg'],
  'self-managed': ['Self-managed database', 'self-hosted PostgreSQL pg Patroni'],
  'active-active-lww': ['Active-active, last writer wins', 'LWW multi-master DynamoDB global tables'],
};
const architectureName = text => /^ *architecture: ([\w-]+)/m.exec(text)?.[1] ?? '';
const architectureOf = text => ARCHITECTURES[architectureName(text)] ?? ['Aurora DSQL', 'Amazon AWS PostgreSQL pg'];
const regionsOf = text => /^ *regions: \[[^,\]]+,[^,\]]+]/m.test(text) ? 'two-region 2-region two regions' : '';
const FEATURED = {
  'az-power-interruption': 'Zone loss',
  'region-loss': 'Region loss',
  'region-isolation': 'Region partition',
  'witness-loss': 'Witness loss',
  'adjudicator-leader-crash': 'Leader crash',
  'hot-key': 'Write conflicts',
  'clock-lie': 'Clock skew',
  'global-database-failover': 'Manual failover',
};
/** The search treats the words of each list as the same. */
const SYNONYMS = [
  ['zone', 'zones', 'az', 'azs', 'zonal'],
  ['loss', 'outage', 'outages', 'failure', 'fails', 'down', 'power', 'crash', 'crashes'],
  ['partition', 'partitioned', 'isolation', 'cut', 'network'],
  ['conflict', 'conflicts', 'contention', 'abort', 'aborts', 'occ'],
];

const wordsOf = text => text.toLowerCase().replaceAll('availability zone', 'zone').split(/[\s,.?:]+/).filter(Boolean);

/** Lists the scenarios. Their links carry `model`. */
export function showGallery(scenarios, model) {
  const item = ({name, question, text}) => {
    const parts = [make('b', FEATURED[name] ?? name), ' ', make('span', architectureOf(text)[0], 'design'), ' ', make('span', question)];
    return make('li', make('a', parts, '', {href: named(name, model)}));
  };
  const featured = Object.keys(FEATURED).map(name => scenarios.find(each => each.name === name));
  for (const title of new Set(scenarios.map(each => each.group))) {
    $('groups').append(make('h3', title), make('ul', scenarios.filter(each => each.group === title).map(item), 'scenarios'));
  }
  $('search').oninput = () => {
    const terms = wordsOf($('search').value);
    const found = [...new Set([...featured, ...scenarios])]
      .filter(each => matches(`${each.name} ${item(each).textContent}`, `${each.group} DB ${architectureName(each.text)} ${architectureOf(each.text)[1]} ${regionsOf(each.text)}`, terms));
    $('listed').replaceChildren(...(terms.length ? found : featured).map(item));
    $('matches').textContent = terms.length ? `${found.length} of ${scenarios.length} scenarios` : '';
  };
  $('search').oninput();
}

function matches(text, keywords, terms) {
  const words = wordsOf(text.replaceAll('-', ' '));
  return terms.every(term => SYNONYMS.find(each => each.includes(term))?.some(each => words.includes(each))
    ?? `${text} ${keywords}`.toLowerCase().includes(term));
}
