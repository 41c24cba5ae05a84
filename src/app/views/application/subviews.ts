import type { ComponentType } from 'react';
import type { SubviewName } from '../../../protocol/subviews.ts';
import { withTexts } from '../../base/i18n/withTexts.ts';
import { late } from '../../base/kit/late.tsx';
import { Loading } from '../../base/kit/Loading.tsx';
import { load as loadAccess } from '../../panels/access/panel.ts';
import { PodInside } from './pod/PodInside.tsx';
import { Reach } from './reach/Reach.tsx';

/** The component of each subview, for the live page and embeds. */
export const SUBVIEWS: Readonly<Record<SubviewName, ComponentType<{ readonly subject: string }>>> =
  {
    time: late(
      withTexts(
        ['overTime', 'timePicture'],
        async () => (await import('./time/OverTime.tsx')).OverTime,
      ),
      Loading,
    ),
    matrix: Reach,
    image: late(
      withTexts(
        ['origin', 'describe', 'inspector'],
        async () => (await import('./image/OriginView.tsx')).OriginView,
      ),
      Loading,
    ),
    access: late(loadAccess, Loading),
    pod: PodInside,
    service: late(
      withTexts(
        ['serviceAccess', 'problems', 'request'],
        async () => (await import('./service/ServiceInside.tsx')).ServiceInside,
      ),
      Loading,
    ),
  };
