// Displays an assessment: its matrix as the cells arrive, and then the verdict and the document.
import {$, make, unbroken} from './dom.js';
import {framed, scrolled, showBadge} from './results.js';

const REMEDIED = 'with the recommended changes';

export class Assessment {
  #link;
  /** The cells of each column, by its title. */
  #columns = new Map();

  /** `link(name, text)` resolves to the address that opens a scenario. */
  constructor(link) {
    this.#link = link;
  }

  clear() {
    $('assessment').hidden = $('document').hidden = true;
  }

  /** Shows an empty matrix for an assessment that has started. */
  begin() {
    this.#columns.clear();
    $('assessment').hidden = false;
    for (const id of ['document', 'assessment-verdict', 'assessment-cells', 'remedied', 'assessment-more']) $(id).hidden = true;
    $('assessment-note').textContent = 'Each failure appears here when its runs have finished.';
  }

  add(cell, column = cell.architecture) {
    this.#columns.set(column, [...this.#columns.get(column) ?? [], cell]);
    this.#showMatrix();
  }

  /** Keeps the finished cells of an assessment that was cancelled or failed. */
  stop() {
    if (!$('document').hidden) return;
    $('assessment').hidden ||= !this.#columns.size;
    $('assessment-note').textContent = 'The assessment did not finish, so it has no verdict.';
  }

  /** Shows a finished assessment. `alternative` is the name of its second architecture, or empty. */
  show({name, status, answer, cells, remedied, alternatives, report}, alternative) {
    const own = cells[0]?.architecture;
    this.#columns.clear();
    for (const each of cells.filter(one => one.architecture === own)) this.add(each);
    for (const each of remedied?.cells ?? []) this.add(each, REMEDIED);
    for (const each of cells.filter(one => one.architecture !== own)) this.add(each);

    for (const id of ['assessment', 'assessment-verdict', 'document']) $(id).hidden = false;
    $('assessment-note').textContent = '';
    showBadge($('assessment-badge'), status);
    $('assessment-answer').replaceChildren(...unbroken(answer));
    $('remedied').hidden = !remedied;
    if (remedied) {
      $('remedies').replaceChildren(...remedied.changes.map(each => make('li', each)));
      this.#link('remedied', remedied.scenario).then(address => $('open-remedied').href = address);
      offer($('save-remedied'), 'remedied.yaml', remedied.scenario, 'application/yaml');
    }
    $('assessment-more').hidden = !alternatives.length;
    $('alternative').replaceChildren(new Option('none', ''), ...alternatives.map(each => new Option(each)));
    $('alternative').value = alternative;
    $('document-report').replaceChildren(framed(report, 'Assessment document'));
    offer($('save-document'), name + '-assessment.html', report, 'text/html');
  }

  #showMatrix() {
    const table = make('table', '', 'stacks');
    const head = table.createTHead().insertRow();
    for (const each of ['Failure', ...this.#columns.keys()]) head.append(Object.assign(make('th', each), {scope: 'col'}));
    const body = table.createTBody();
    for (const failure of new Set([...this.#columns.values()].flat().map(each => each.failure))) {
      const row = body.insertRow();
      row.append(Object.assign(make('th', failure), {scope: 'row'}));
      for (const [title, cells] of this.#columns) {
        const cell = cells.find(each => each.failure === failure);
        const field = row.insertCell();
        field.dataset.column = title;
        if (cell) field.append(cell.link ??= this.#cellLink(cell));
      }
    }
    $('matrix').replaceChildren(scrolled(table, 'Failures by architecture'));
    $('assessment-cells').hidden = false;
  }

  /** The run opens in another tab, so that the assessment stays. */
  #cellLink({failure, status, tone, effect, scenario}) {
    const link = make('a', '', tone);
    if (status) link.append(make('span', status, 'tag'), ' ');
    link.append(...unbroken(effect));
    link.target = '_blank';
    this.#link(failure + '-cell', scenario).then(address => link.href = address);
    return link;
  }
}

/** Makes a link download a text. */
function offer(link, name, text, type) {
  URL.revokeObjectURL(link.href);
  link.href = URL.createObjectURL(new Blob([text], {type}));
  link.download = name;
}
