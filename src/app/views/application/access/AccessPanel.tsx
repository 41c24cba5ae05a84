import { pinFields } from '../../../base/kit/pinnable.ts';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import { WholePanel } from '../../../base/picture/WholePanel.tsx';
import { useAccessForm } from '../../../base/stores/accessForm.ts';
import { Access } from '../../../panels/access/Access.tsx';
import type { AccessFacts } from './readAccess.ts';
import { RunAccess } from './RunAccess.tsx';

const pinsOf = ({ form }: AccessFacts) => [pinFields(useAccessForm, form)];

/** The panel Access as a picture. It has no form for one subject's permissions. */
export function AccessPanel(props: DrawingProps<AccessFacts>) {
  const { picture, facts, box } = props;
  if (picture.subject) return <RunAccess {...props} />;
  const pins = pinsOf(facts);
  return (
    <WholePanel {...{ box, pins }} wideFrom={540} isList={picture.choices?.components === true}>
      <Access />
    </WholePanel>
  );
}
