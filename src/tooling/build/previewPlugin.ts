import type { Plugin } from 'vite';

/** Names the preview picture for chats. Most of them need the full address: `VITE_PUBLIC_URL`. */
export function previewPlugin(): Plugin {
  let folder = './';
  return {
    name: 'preview',
    configResolved({ env }) {
      folder = String(env['VITE_PUBLIC_URL'] ?? '.').replace(/\/?$/, '/');
    },
    transformIndexHtml: () => [
      {
        tag: 'meta',
        attrs: { property: 'og:image', content: `${folder}preview.png` },
        injectTo: 'head',
      },
    ],
  };
}
