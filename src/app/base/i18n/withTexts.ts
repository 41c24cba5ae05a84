import i18next from 'i18next';
import { loadTexts } from '../kit/loadTexts.ts';

/**
 * Loads something together with the texts that it shows. Without this, they are loaded once it is drawn,
 * and their places are empty until then.
 */
export function withTexts<T>(
  namespaces: readonly string[],
  load: () => Promise<T>,
): () => Promise<T> {
  return async () => {
    const [loaded] = await Promise.all([load(), loadTexts(i18next.language, namespaces)]);
    return loaded;
  };
}
