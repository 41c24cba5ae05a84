import { expect, it } from 'vitest';
import type { Finding } from '../../../../protocol/problems.ts';
import { SUBVIEW_NAMES } from '../../../../protocol/subviews.ts';
import { subviewTraits } from '../subviewTraits.ts';
import { pictureOf, suitedPictures } from './pictureOf.ts';
import texts from './problems.en.json' with { type: 'json' };

const [object, other] = ['Deployment/default/db', 'Service/default/db'];
const problem = (fields: Partial<Finding>) =>
  ({ object, at: object, other, pods: ['Pod/default/db-a'], ...fields }) as Finding;

it('ranks the pictures that suit a problem or an object', () => {
  const shows = (about: Finding | string) => suitedPictures(about).map(({ show }) => show);
  expect(shows(problem({ id: 'init-container-fails' }))).toEqual(['time', 'pod']);
  expect(shows(problem({ id: 'container-crashes', storage: object }))).toEqual(['storage', 'time']);
  expect(shows('PersistentVolumeClaim/default/data')).toEqual(['storage']);
  expect(shows(object)).toEqual([]);
});

it('has a text for every link from a problem to its picture', () => {
  for (const id of SUBVIEW_NAMES.flatMap((show) => subviewTraits(show).suits?.problems ?? []))
    for (const storage of ['', object])
      expect(Object.keys(texts)).toContain(`picture.${pictureOf(problem({ id, storage }))!.show}`);
});
