import { translate } from '../../../base/kit/translate.ts';
import type { RecordedSlide } from './Recording.ts';

type Texts = Pick<RecordedSlide, 'title' | 'text'>;

/** The page's caption does not describe these pictures. */
const UNCAPTIONED = ['matrix', 'access', 'rules'] as const;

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
export function proposeText({ show, view }: RecordedSlide['picture']): Texts {
  const subject = UNCAPTIONED.find((name) => name === (show ?? view));
  const caption = readCaption();
  if (!subject && (caption.title || caption.text)) return caption;
  return {
    title: translate(subject ? `recording:subject.${subject}` : 'recording:newSlide'),
    text: '',
  };
}
