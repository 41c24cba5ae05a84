import type { DeclaredFields, DeclaredPictures } from '../../../base/picture/PictureTraits.ts';

export const traits = {
  'view:application': {
    parameters: [
      'select',
      'subject',
      'light',
      'focus',
      'whole',
      'namespace',
      'stop',
      'hide',
      'choices.card',
    ],
    width: 'narrow',
    drawsProblems: true,
    hasUsers: true,
    onlyCounts: ({ problems, lastStop }) => problems === 0 && lastStop === undefined,
    // Namespaces are drawn below each other, so a diagram that expands one is tall.
    given: ({ namespace }) => ({ pair: namespace ? 'columns' : 'bands' }),
  },
  'view:service': {
    parameters: [
      'select',
      'subject',
      'focus',
      'whole',
      'namespace',
      'stop',
      'hide',
      'choices.card',
    ],
    width: 'narrow',
    pair: 'bands',
  },
} satisfies DeclaredPictures;

export type DiagramFields = DeclaredFields<typeof traits>;
