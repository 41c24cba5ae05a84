import { useTranslation } from 'react-i18next';
import { ownCodeOf } from '../../../engine/api/core/pod/ownCode.ts';
import { standInText } from '../../../engine/api/core/pod/standIn.ts';
import { literals } from '../../../protocol/markup.ts';
import { RichText } from '../../base/kit/RichText.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import type { ContainerSpec, ContainerStatus, Loose } from './looseObject.ts';
import { DescribeButton } from '../../panels/describe/DescribeButton.tsx';
import { useImageEntry } from '../../panels/describe/useImageEntry.ts';
import '../../base/kit/imageNote.css';

function Ports({ id }: { id: string }) {
  const { t } = useTranslation('images');
  const second = useTime((s) => Math.floor(s.now / 1e6));
  const {
    listening = [],
    closed = [],
    anyPort,
  } = useAsked({ ask: 'container', id }, second).value ?? {};
  return (
    <>
      {listening.length > 0 && (
        <p className="dim">{t('listening', { ports: listening.join(', ') })}</p>
      )}
      {anyPort && <p className="dim">{t('anyPort')}</p>}
      {closed.length > 0 && (
        <p className="image-note warning-note">{t('closed', { ports: closed.join(', ') })}</p>
      )}
    </>
  );
}

interface Props {
  readonly object: Loose | undefined;
  readonly spec: ContainerSpec;
  readonly status: ContainerStatus | undefined;
}

/** The open ports of a container, what is known about its image, and the way to describe it. */
export function ContainerImage({ object, spec, status }: Props) {
  const { t } = useTranslation('images');
  const { name = '', image = '' } = spec;
  const [note] = useAsked({ ask: 'imageNotes', images: [image] }, 0).value ?? [];
  const entry = useImageEntry(image);
  const value = entry?.description;
  const annotation = standInText(object?.metadata?.annotations, name);
  const id = status?.containerID?.replace('containerd://', '');
  const found = note?.kind === 'private' && id ? 'standIn' : note?.kind;
  const program = ownCodeOf(spec);
  const kind = value && found !== 'private' ? 'described' : (found ?? (program && 'code'));
  const isRetired = kind === 'oldFormat' || kind === 'removed';
  return (
    <>
      {id && status?.state?.running && <Ports id={id} />}
      <div className={kind || annotation ? 'image-note warning-note' : undefined}>
        {kind && (
          <p>
            <RichText
              text={t(`note.${kind}`, literals({ image, value, program, meant: note?.meant }))}
            />
          </p>
        )}
        {isRetired && program && (
          <p>
            <RichText text={t('note.code', literals({ image, program }))} />
          </p>
        )}
        {annotation && (
          <p>
            <RichText text={t('annotated', literals({ value: annotation }))} />
          </p>
        )}
        <DescribeButton entry={entry} />
      </div>
    </>
  );
}
