// The simulator, compiled to WebAssembly. It is sent {id, name, body} and answers {id, progress} or {id, event} while it runs, at last
// {id, answer} or {id, error}. Names and answers are those of LabEngine.
import {load} from './wasm-runtime.js';

const simulator = load(new URL('simulator.wasm', import.meta.url).href).then(loaded => loaded.exports);
const calls = {
  gallery: on => on.gallery(),
  check: (on, {path, text, overrides = []}) => on.check(path, text, overrides),
  run: (on, {path, text, overrides = []}, progress) => on.run(path, text, overrides, progress),
  ranges: (on, {path, text, overrides = []}, progress) => on.ranges(path, text, overrides, progress),
  diff: (on, {path, text, overrides = [], previous}, progress) =>
    on.diff(previous.path, previous.text, previous.overrides ?? [], path, text, overrides, progress),
  compare: (on, {path, text, overrides = []}, progress) => on.compare(path, text, overrides, progress),
  assess: (on, {path, text, overrides = [], alternative = '', until = ''}, progress, event) =>
    on.assessUntil(path, text, overrides, alternative, progress, event, until),
  step: (on, {path, text, overrides = [], breakpoint, event, transaction, every}, progress) =>
    on.step(path, text, overrides, breakpoint, event, transaction, !!every, progress),
  breakpoints: on => on.breakpoints(),
  pull: (on, {text, fault, nanos}) => on.pull(text, fault, nanos),
  model: on => on.model(),
  schema: on => on.schema(),
  regions: on => on.regions(),
};

onmessage = async ({data: {id, name, body}}) => {
  try {
    const text = calls[name](await simulator, body ?? {}, progress => postMessage({id, progress}),
      event => postMessage({id, event: JSON.parse(event)}));
    postMessage({id, answer: JSON.parse(text)});
  } catch (failure) {
    postMessage({id, error: String(failure?.message ?? failure)});
  }
};
