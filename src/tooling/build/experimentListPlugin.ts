import type { Plugin } from 'vite';
import { listedExperiments } from './listedExperiments.ts';

/** Serves the questions of the built-in experiments, so that a list of them downloads none of their files. */
export function experimentListPlugin(): Plugin {
  return {
    name: 'experiment-list',
    resolveId: { filter: { id: /^virtual:experiment-list$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /^\0virtual:experiment-list$/ },
      handler() {
        const list = listedExperiments().map(({ id, question, topic }) => ({
          id,
          question,
          topic,
        }));
        return `export default ${JSON.stringify(list)};`;
      },
    },
  };
}
