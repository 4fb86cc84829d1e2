// The simulator, compiled to WebAssembly. It is sent {id, name, body} and answers {id, progress} or {id, event} while it runs, at last
// {id, answer} or {id, error}. Names and answers are those of LabEngine.
import {load} from './wasm-runtime.js';

const simulator = load(new URL('simulator.wasm', import.meta.url).href).then(loaded => loaded.exports);
const calls = {
  gallery: on => on.gallery(),
  check: (on, {path, text, original = text}) => on.check(path, text, original),
  run: (on, {path, text}, progress, event) => on.run(path, text, progress, event),
  ranges: (on, {path, text}, progress, event) => on.ranges(path, text, progress, event),
  diff: (on, {path, text, previous}, progress) => on.diff(previous.path, previous.text, path, text, progress),
  compare: (on, {path, text}, progress) => on.compare(path, text, progress),
  assess: (on, {path, text, alternative = '', until = ''}, progress, event) => on.assess(path, text, alternative, until, progress, event),
  step: (on, {path, text, breakpoint, event, transaction, every}, progress) => on.step(path, text, breakpoint, event, transaction, !!every, progress),
  breakpoints: on => on.breakpoints(),
  override: (on, {path, text, overrides}) => on.override(path, text, overrides),
  set: (on, {path, text, id, value, original}) => on.set(path, text, id, value, original),
  pull: (on, {path, text, fault, nanos}) => on.pull(path, text, fault, nanos),
  starter: (on, {regions, load, failure, rto, rpo}) => on.starter(regions, load, failure, rto, rpo),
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
