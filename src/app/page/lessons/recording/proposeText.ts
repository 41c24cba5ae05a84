import { parseKey } from '../../../../protocol/keys.ts';
import { translate } from '../../../base/kit/translate.ts';
import { currentBeat, useScene } from '../../../base/stores/sceneStore.ts';
import type { RecordedSlide } from './Recording.ts';

type Texts = Pick<RecordedSlide, 'title' | 'text'>;

/** The page's caption does not describe these pictures. */
const UNCAPTIONED = ['matrix', 'access', 'rules', 'path'] as const;

/** Returns the text of a node, with its code in backticks. */
function markupOf(node: Node): string {
  if (!(node instanceof Element)) return node.textContent ?? '';
  if (node.matches('button, .sr, [aria-hidden], [data-hint]')) return '';
  const inner = [...node.childNodes].map(markupOf).join('');
  return node.matches('code, .verbatim-message') && !inner.includes('`') ? `\`${inner}\`` : inner;
}

/** Returns the caption that the page shows. If it begins with a bold sentence, that is the title. */
function readCaption(): Texts {
  const caption = document.querySelector('[data-id="caption"]');
  const bold = caption?.querySelector('b');
  const [whole, first] = [caption ? markupOf(caption).trim() : '', bold ? markupOf(bold) : ''];
  const title = whole.startsWith(first) && /[.!?]$/.test(first) ? first : '';
  return { title, text: whole.slice(title.length).replaceAll(/\s+/g, ' ').trim() };
}

/** Returns the texts for a new slide: the caption if it is about the picture, or else the picture's subject. */
export function proposeText({ show, view, inside, select, stop }: RecordedSlide['picture']): Texts {
  const isIdle =
    view === 'load' && (currentBeat(useScene.getState())?.caption ?? 'load:idle') === 'load:idle';
  const subject = isIdle ? 'load' : UNCAPTIONED.find((name) => name === (show ?? view));
  if (subject) return { title: translate(`recording:subject.${subject}`), text: '' };
  const caption = readCaption();
  // The rest of the race's caption tells the user what to try.
  if (view === 'race') return { title: translate('recording:subject.race'), text: caption.title };
  const text = `${caption.title} ${caption.text}`.trim();
  if (typeof inside === 'string')
    return { title: translate('recording:subject.inside', { name: parseKey(inside).name }), text };
  if (view === 'application' && typeof select === 'string' && !stop) {
    const { kind, name } = parseKey(select);
    return { title: `${kind} \`${name}\``, text };
  }
  return text ? caption : { title: translate('recording:newSlide'), text };
}
