// Keeps the page for when there is no network. With one, what it gets is what is newest.

const FILES = ['./', 'page.css', 'lab.css', 'lab.js', 'assessment.js', 'check.js', 'course.js', 'dom.js', 'drafts.js', 'editor.js', 'engine.js', 'file.js',
  'gallery.js', 'language.js', 'link.js', 'origin.js', 'own.js', 'results.js', 'scenario.js', 'sliders.js', 'starter.js', 'steps.js', 'undo.js', 'view.js',
  'work.js', 'frame.html', 'icon.svg', 'worker.js', 'wasm-runtime.js', 'simulator.wasm'];
const CACHE = 'dsqlsim-laboratory';

addEventListener('install', event => event.waitUntil(caches.open(CACHE).then(cache => cache.addAll(FILES)).then(() => skipWaiting())));
addEventListener('activate', event => event.waitUntil(clients.claim()));
addEventListener('fetch', event => {
  if (event.request.method !== 'GET' || new URL(event.request.url).origin !== location.origin) return;
  event.respondWith(caches.open(CACHE).then(async cache => {
    try {
      const response = await fetch(event.request);
      if (response.ok) await cache.put(event.request, response.clone());
      return response;
    } catch (offline) {
      return await cache.match(event.request, {ignoreSearch: true}) ?? Response.error();
    }
  }).then(response => response.ok && event.request.url.endsWith('/frame.html') ? sandboxed(response) : response));
});

/** The frame of a report shows nothing unless it is in a sandbox. */
const sandboxed = ({body}) => new Response(body, {headers: {'Content-Type': 'text/html', 'Content-Security-Policy': 'sandbox allow-scripts'}});
