import type { Plugin } from 'vite';

/** The files of `app/base/i18n/textFiles.ts`. */
const TEXT_FILE = /\/src\/app\/.*\/(?!panel\.)(\w+)\.(\w\w)\.json$/;

/** Sends an edited file of texts to `startI18n.ts`. Vite would reload the page for it. */
export function hotTextsPlugin(): Plugin {
  return {
    name: 'hot-texts',
    apply: 'serve',
    applyToEnvironment: ({ name }) => name === 'client',
    async hotUpdate({ type, file, read }) {
      const [, namespace, language] = TEXT_FILE.exec(file) ?? [];
      if (type !== 'update' || !namespace) return undefined;
      try {
        const texts: unknown = JSON.parse(await read());
        this.environment.hot.send('kubarium:texts', { namespace, language, texts });
      } catch (error) {
        // The page keeps its texts until the file is valid again.
        this.environment.logger.error(`${file}: ${String(error)}`);
      }
      return [];
    },
  };
}
