// The simulator, wherever it runs: in the program that serves this page, or in workers of the page. Both answer the same questions.

const served = document.documentElement.dataset.engine === 'server';

/** Where it runs, in words. */
export const place = served ? 'on this machine' : 'in this browser';

const RUNS = new Set(['run', 'ranges', 'diff', 'compare', 'assess', 'step']);
/** A link may hold anything, also what takes for ever. */
const RUN_MAX_MINUTES = 15;
const CHECK_MAX_SECONDS = 20;

/**
 * Asks the simulator what LabEngine answers, by the name of the method. `body` has path and text where a scenario is meant. `progress`
 * receives the finished share. Aborting `end` stops the request, and so does its time limit. `onEvent` receives the partial results of
 * a run or an assessment.
 */
export function ask(name, body = {}, progress = () => {}, end = new AbortController(), onEvent = () => {}) {
  const [seconds, why] = RUNS.has(name) ? [RUN_MAX_MINUTES * 60, `Stopped after ${RUN_MAX_MINUTES} minutes. Use the command line for longer runs.`]
    : ['text' in body ? CHECK_MAX_SECONDS : 0, 'Validating the scenario took too long.'];
  const timer = seconds && setTimeout(() => end.abort(new Error(why)), seconds * 1000);
  return (served ? overHttp : inWorker)(name, body, progress, end.signal, onEvent).finally(() => clearTimeout(timer));
}

/** Each line of the answer is a JSON value: {progress} or {event}, and at last {answer} or {error}. */
async function overHttp(name, body, progress, signal, onEvent) {
  const disconnected = () => {
    throw signal.aborted ? signal.reason : new Error('The server is not running. Start it again with: dsqlsim lab');
  };
  const response = await fetch('api/' + name, {method: 'POST', body: JSON.stringify(body), signal}).catch(disconnected);
  if (!response.ok) throw new Error(await response.text());
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (;;) {
    const {done, value} = await reader.read().catch(disconnected);
    if (done) disconnected();
    const lines = value.split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop();
    for (const line of lines) {
      const said = JSON.parse(line);
      if ('error' in said) throw new Error(said.error);
      if ('answer' in said) return said.answer;
      if ('event' in said) onEvent(said.event);
      else progress(said.progress);
    }
  }
}

/** Runs have a worker of their own, so that a text is checked meanwhile, and a run is ended with its worker. */
const workers = {};

/** Starts what a run needs, before one is wanted: the first answer comes sooner. */
export function prepare() {
  if (!served) workers.run ??= started();
}

function inWorker(name, body, progress, signal, onEvent) {
  const kind = RUNS.has(name) ? 'run' : 'rest';
  const worker = workers[kind] ??= started();
  const id = ++worker.last;
  return new Promise((resolve, reject) => {
    worker.waiting.set(id, {resolve, reject, progress, onEvent});
    signal.addEventListener('abort', () => {
      if (!worker.waiting.has(id)) return;
      worker.terminate();
      delete workers[kind];
      for (const asked of worker.waiting.values()) asked.reject(signal.reason);
    });
    worker.postMessage({id, name, body});
  });
}

function started() {
  const worker = new Worker('worker.js', {type: 'module'});
  worker.last = 0;
  worker.waiting = new Map();
  worker.onmessage = ({data}) => {
    const asked = worker.waiting.get(data.id);
    if (!asked) return;
    if ('progress' in data) return asked.progress(data.progress);
    if ('event' in data) return asked.onEvent(data.event);
    worker.waiting.delete(data.id);
    if ('error' in data) asked.reject(new Error(data.error));
    else asked.resolve(data.answer);
  };
  worker.onerror = () => {
    for (const asked of worker.waiting.values()) {
      asked.reject(new Error('The simulator could not be started. It needs a browser with WebAssembly GC: Chrome 119, Firefox 120 or Safari 18.2.'));
    }
    worker.waiting.clear();
  };
  return worker;
}

// The page works without a network once it was opened. Where there is no such worker, it needs one.
if (!served) navigator.serviceWorker?.register('offline.js').catch(() => {});
