// Displays an assessment: its matrix as the cells arrive, and then the verdict, the options and the document.
import {$, make, rowTitle, table, unbroken} from './dom.js';
import {ask} from './engine.js';
import {pack} from './link.js';
import {download, showReport, withButtons} from './results.js';

/** Returns a link that opens a scenario in another tab, so that the assessment stays. */
function linkTo(scenario, content, className = '') {
  const link = make('a', content, className, {target: '_blank'});
  ask('model').then(model => pack({...scenario, ...model})).then(address => link.href = address);
  return link;
}

export class Assessment {
  /** The cells of each column, by its title. */
  #columns = new Map();
  /** The result, with its request, that the last job has left on the page. */
  #kept = null;
  /** The latest result of a stage, with its request. */
  #latest = null;

  clear() {
    this.#kept = this.#latest = null;
    $('assessment').hidden = $('document').hidden = true;
  }

  /** Shows an empty matrix for an assessment that has started. */
  begin() {
    this.#columns.clear();
    $('assessment').hidden = false;
    for (const id of ['document', 'assessment-verdict', 'assessment-cells', 'advice', 'assessment-more']) $(id).hidden = true;
    $('assessment-note').textContent = 'Each failure appears here when its runs have finished.';
  }

  add(cell, column = cell.architecture) {
    this.#columns.set(column, [...this.#columns.get(column) ?? [], cell]);
    this.#showMatrix();
  }

  /** Shows and keeps a result. Returns its request. */
  finish(result) {
    this.show(this.#kept = result, result.request);
    return result.request;
  }

  /** Ends a job that was cancelled or failed. Shows the earlier result and returns its request. Without one, the finished stages or cells stay. */
  stop() {
    if (this.#latest) return this.finish(this.#kept ?? this.#latest);
    $('assessment').hidden ||= !this.#columns.size;
    $('assessment-note').textContent = 'The assessment did not finish, so it has no verdict.';
  }

  /** Shows the result of a stage. The request's `alternative` is the name of its second architecture, or empty. */
  show(result, request) {
    const {name, status, answer, stage, cells, options, reason, remedied, alternatives, report} = this.#latest = {...result, request};
    for (const id of ['assessment', 'assessment-verdict', 'document']) $(id).hidden = false;
    const own = cells[0]?.architecture;
    this.#columns.clear();
    for (const each of cells.filter(one => one.architecture === own)) this.add(each);
    options[0]?.cells.forEach(each => this.add(each, 'With the fix'));
    for (const each of cells.filter(one => one.architecture !== own)) this.add(each);

    $('assessment-note').textContent = '';
    Object.assign($('assessment-badge'), {textContent: status.text, className: 'outcome-badge ' + status.tone});
    $('assessment-answer').replaceChildren(...unbroken(withButtons(answer, [request])));
    $('advice').hidden = !options.length;
    $('advice-lead').textContent = !remedied ? 'No option meets every objective.' : stage === 'end' ? 'This fix is recommended.' : 'This fix met the objectives in a first test.';
    $('advice-reason').textContent = reason;
    for (const each of $('options').querySelectorAll('a[download]')) URL.revokeObjectURL(each.href);
    $('options').replaceChildren(...options.slice(0, 1).map(each => this.#option(each)));
    $('assessment-more').hidden = !alternatives.length;
    $('alternative').replaceChildren(new Option('none', ''), ...alternatives.map(each => new Option(each)));
    $('alternative').value = request.alternative;
    showReport('document-report', 'Assessment document', report, name + '-assessment.html', [request]);
  }

  #option({facts, changes, patch, file, scenario}) {
    const phrase = ({text, tone}) => ['good', 'bad', 'unsure'].includes(tone) ? [make('span', text, 'tag ' + tone), ' '] : unbroken(text);
    const open = linkTo({name: file.replace(/\.yaml$/, ''), text: scenario, fix: changes.join('; '), shows: ['assess'], until: 'matrix'}, 'Open the corrected scenario');
    return make('article', [
      make('dl', facts.flatMap(({name, phrases}) => [make('dt', name), make('dd', phrases.flatMap(phrase))])),
      make('details', [make('summary', 'Edits to the file'), make('pre', patch.join('\n'))]),
      make('p', [open, download('Download ' + file, file, scenario)], 'go'),
    ]);
  }

  #showMatrix() {
    const titles = new Map([...this.#columns.values()].flat().map(each => [each.failure, each.title]));
    const rows = [...titles].map(([failure, title]) => {
      const row = make('tr', rowTitle(title));
      row.dataset.failure = failure;
      for (const [column, cells] of this.#columns) {
        const cell = cells.find(each => each.failure === failure);
        const field = row.insertCell();
        field.dataset.column = column;
        if (cell) field.append(cell.link ??= this.#cellLink(cell, field.cellIndex === 1));
        else if (!$('document').hidden) field.append(make('span', 'does not apply', 'hint'));
      }
      return row;
    });
    $('matrix').replaceChildren(table('stacks', ['Failure', ...this.#columns.keys()], rows));
    $('assessment-cells').hidden = false;
  }

  /** Only the first column is `detailed`, as in the document. */
  #cellLink({failure, status, tone, effect, brief, scenario}, detailed) {
    const content = [...status ? [make('span', status, 'tag'), ' '] : [], ...unbroken(detailed ? effect : brief)];
    return linkTo({name: failure + '-cell', text: scenario, cell: [status, effect].filter(Boolean).join(', ')}, content, tone);
  }
}
