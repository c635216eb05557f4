import { mount } from 'svelte';
import App from './App.svelte';

mount(App, { target: document.body });

// Browsers offer service workers only over HTTPS and on loopback. The pages also work without one.
navigator.serviceWorker?.register('/worker.js').catch(() => {});
