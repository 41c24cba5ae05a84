import i18next from 'i18next';
import { withAddons } from '../../../course/scenarios/templates.ts';

const TEXTS = import.meta.glob<string>('../../../course/scenarios/templates/*.yaml', {
  query: '?raw',
  import: 'default',
});

/** Translations of the templates' comment lines, by their English text. */
const COMMENTS = import.meta.glob<Readonly<Record<string, string>>>(
  '../../../course/scenarios/templateComments.*.json',
  { import: 'default' },
);

function read(id: string): Promise<string> {
  return TEXTS[`../../../course/scenarios/templates/${id}.yaml`]!();
}

/** Returns the manifest of a template and its add-ons, with its comments in the page's language. */
export async function templateText(id: string): Promise<string> {
  const [text, comments] = await Promise.all([
    withAddons(id, read),
    COMMENTS[`../../../course/scenarios/templateComments.${i18next.language}.json`]?.(),
  ]);
  return text.replace(/(?<=# ).*/g, (comment) => comments?.[comment] ?? comment);
}
