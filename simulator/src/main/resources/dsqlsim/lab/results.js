// Displays results. Each is the simulator's own report, in a frame.
import {$, make} from './dom.js';

/** Reports advise an option of the command line. On this page, a button does the same. */
const RANGES_OPTION = /(use|them with) (--ranges|(&#39;|')run --ranges\3)/g;

/** A report quotes its `scenarios`, so it stays as it is if one of them has those words, or an escape that could spell them. */
export const withButtons = (report, scenarios) => scenarios.some(({path, text}) => /--ranges|--until|\\/.test(path + text)) ? report
  : report.replace(RANGES_OPTION, '$1 “Estimate RTO range”').replaceAll('--until end adds', 'Assess with “all stages” adds');

/** A run that ends within this time shows no preliminary outcome, so that the page does not flicker. */
const PRELIMINARY_AFTER_MS = 300;

/** Returns a watcher for work.js. It shows the outcome of the stated runs, without a verdict, and counts the further seeds. */
export function preliminary() {
  let timer;
  return {
    event({first, seeds}) {
      $('progress').removeAttribute('value');
      $('seeds').textContent = seeds ? `Further seeds are testing whether this was luck: ${seeds} seeds so far.` : '';
      if (!first) return;
      $('state').textContent = 'Testing the result.';
      $('first').textContent = first;
      timer = setTimeout(() => $('preliminary').hidden = false, PRELIMINARY_AFTER_MS);
    },
    stop() {
      clearTimeout(timer);
      $('preliminary').hidden = true;
    },
  };
}

export function showRun({name, status, answer, report, sure, outage, request}, ranged) {
  $('waiting').hidden = true;
  $('answered').hidden = false;
  $('ranges').hidden = ranged || !(sure || outage || report.match(RANGES_OPTION));
  $('gist').textContent = withButtons(`${status.text}. ${answer}`, [request]); // Screen readers do not announce a new frame.
  showReport('report', 'Report', report, name + '.html', [request]);
}

/** Scrolls to the report, unless it already starts in the upper half of the window. */
export function revealRun() {
  const {top} = $('answered').getBoundingClientRect();
  if (top < 0 || top > innerHeight / 2) $('answered').scrollIntoView({block: 'start'});
}

/** Shows the differences from the previous run. */
export function showDifferences({answer, report, request}, name) {
  $('compared').hidden = false;
  $('difference').textContent = answer;
  showReport('differences', 'Changes since the previous run', report, name + '-diff.html', [request, request.previous]);
}

export function showComparison({name, report, request}) {
  $('designs').hidden = false;
  showReport('comparison', 'Architecture comparison', report, name + '-comparison.html', [request]);
  $('designs').scrollIntoView({block: 'start'});
}

/** Removes all results, as when another scenario is opened. */
export function clearResults() {
  $('answered').hidden = $('compared').hidden = $('designs').hidden = true;
  $('waiting').hidden = false;
  $('gist').textContent = '';
}

/** Dims the results that do not belong to the scenario in the editor. */
export function markStale(run, comparison, assessment) {
  $('stale').hidden = !run;
  $('designs-stale').hidden = !comparison;
  $('assessment-stale').hidden = !assessment;
  const parts = {report: run, compared: run, comparison, 'assessment-result': assessment, document: assessment};
  for (const [id, stale] of Object.entries(parts)) {
    $(id).classList.toggle('stale', stale);
    $(id).ariaDisabled = stale ? 'true' : null;
  }
}

/** Puts a report into the element `id` as a sandboxed frame, and makes the link `save-id` download it as `file`. */
export function showReport(id, title, report, file, scenarios) {
  const frame = make('iframe', [], '', {title, src: 'frame.html'});
  // A frame with this attribute bypasses the offline cache, so offline.js sets the same sandbox in a header.
  if (navigator.serviceWorker?.controller?.scriptURL !== new URL('offline.js', location.href).href) frame.setAttribute('sandbox', 'allow-scripts');
  frame.addEventListener('load', () => frame.contentWindow.postMessage(withButtons(report, scenarios), '*'), {once: true});
  $(id).replaceChildren(frame);
  // Reports link to the web UI on the reader's machine, unless this page is configured with its own address.
  const {address} = document.documentElement.dataset;
  const saved = address ? report.replaceAll('<a href="http://127.0.0.1:8137/#', `<a href="${address}#`) : report;
  URL.revokeObjectURL($('save-' + id).href);
  Object.assign($('save-' + id), downloading(file, saved, 'text/html'));
}

const downloading = (download, text, type) => ({download, href: URL.createObjectURL(new Blob([text], {type}))});

/** Returns a link that downloads a scenario. */
export const download = (label, file, text) => make('a', label, '', downloading(file, text, 'application/yaml'));
