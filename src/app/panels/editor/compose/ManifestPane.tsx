import type { LucideIcon } from 'lucide-react';
import {
  ChevronRight,
  Database,
  Download,
  FileText,
  Info,
  KeyRound,
  Pencil,
  Split,
} from 'lucide-react';
import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type {
  Conversion,
  ConvertedObject,
  ConvertedService,
  Note,
} from '../../../../clients/compose/Conversion.ts';
import { josa } from '../../../../protocol/josa.ts';
import { useWorded } from '../../../base/i18n/useWorded.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { download } from '../../../base/kit/download.ts';
import { RichText } from '../../../base/kit/RichText.tsx';
import { WorkloadChip } from '../../../base/kit/WorkloadChip.tsx';
import { namespaceOf, useContextOf } from '../../../base/stores/contextStore.ts';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { CodeLine } from './CodeLine.tsx';
import { stopComparing } from '../../../base/stores/panelPlaces.ts';
import { editManifests } from './converting.ts';
import { tieAt } from './tieAt.ts';

const ICONS: Readonly<Record<string, LucideIcon>> = {
  Service: Split,
  PersistentVolumeClaim: Database,
  ConfigMap: FileText,
  Secret: KeyRound,
};

/** The chip that a service's workload has in the views. */
export function ServiceChip({ name }: { name: string }) {
  return <WorkloadChip {...workloadNamed(useContextOf(namespaceOf), name)} />;
}

/** Returns a function that gives a kind its short word. */
export function useKindWord(): (kind: string) => string {
  const { t } = useTranslation('compose');
  return (kind) => (kind === 'PersistentVolumeClaim' ? t('claim') : kind);
}

interface MadeProps {
  readonly object: ConvertedObject;
  readonly tie: number;
  readonly lines: readonly string[];
  /** What works differently in this object. */
  readonly notes: readonly Note[];
}

function Made({ object, tie, lines, notes }: MadeProps) {
  const { t } = useTranslation('compose');
  const worded = useWorded();
  const word = useKindWord();
  const { kind, name, purpose, line, endLine } = object;
  const Icon = ICONS[kind];
  return (
    <article className="compare-object" data-tie={tie}>
      <div className="compare-about">
        {Icon ? <Icon size={18} strokeWidth={1.75} aria-hidden /> : <ServiceChip name={name} />}
        <h3>
          {word(kind)} {name}
        </h3>
        <p className="side-text">
          <RichText text={josa(worded(purpose))} />
        </p>
      </div>
      <div>
        {lines.slice(line - 1, endLine).map((text, i) => (
          <CodeLine key={line + i} n={line + i} text={text} />
        ))}
        {notes.map((note) => (
          <p key={`${note.line} ${note.says.en}`} className="compare-note">
            <Info size={14} strokeWidth={2.25} aria-hidden />
            {t('line', { line: note.line })}: <RichText text={josa(worded(note.says))} />
          </p>
        ))}
      </div>
    </article>
  );
}

interface Props {
  /** The file that gets the manifests. */
  readonly name: string;
  readonly conversion: Conversion;
  readonly followed: number;
  readonly onFollow: (service: number) => void;
}

/** The objects of the service that is followed, between one line for each other service. */
export function ManifestPane({
  name,
  conversion: { manifests, objects, services, notes },
  followed,
  onFollow,
}: Props) {
  const { t } = useTranslation('compose');
  const word = useKindWord();
  const lines = useMemo(() => manifests.split('\n'), [manifests]);
  const madeBy = ({ ties }: ConvertedService) => ties.map((tie) => objects[tie.object]!);
  const spanOf = (service: ConvertedService): string => {
    // An object that the user has removed has no lines.
    const written = madeBy(service).filter(({ line, endLine }) => line <= endLine);
    const endLine = Math.max(...written.map((object) => object.endLine));
    return written[0] ? t('lines', { line: written[0].line, endLine }) : '';
  };
  return (
    <section className="compare-pane compare-manifests flex-column" aria-label={t('manifests')}>
      <header>
        <h2 translate="no">{name}</h2>
        <span className="compare-count">{t('objects', { count: objects.length })}</span>
        <Button look="bare" icon={Pencil} aria-label={t('edit')} onClick={() => editManifests()}>
          <span>{t('edit')}</span>
        </Button>
        <Button
          look="bare"
          icon={Download}
          aria-label={t('download')}
          onClick={() => download(name, manifests)}
        >
          <span>{t('download')}</span>
        </Button>
        <CloseButton label={t('close')} onClick={stopComparing} />
      </header>
      <div className="compare-scroll">
        {services.map((service, i) => (
          <div key={service.name} className="compare-service">
            <Button
              look="row"
              className="compare-fold spaced"
              aria-label={t('follow', { name: service.name })}
              aria-expanded={i === followed}
              onClick={() => onFollow(i)}
            >
              <ServiceChip name={service.name} />
              <b translate="no">{service.name}</b>
              <ChevronRight size={16} aria-hidden />
              <span>
                {madeBy(service)
                  .map((o) => word(o.kind))
                  .join(', ')}
              </span>
              <small className="fine-print">{spanOf(service)}</small>
            </Button>
            {i === followed && (
              <div className="compare-objects">
                {madeBy(service).map((object, tie) => (
                  <Made
                    key={object.line}
                    object={object}
                    tie={tie}
                    lines={lines}
                    notes={notes.filter(
                      (n) => n.tone === 'changed' && tieAt(service, n.line) === tie,
                    )}
                  />
                ))}
              </div>
            )}
          </div>
        ))}
      </div>
    </section>
  );
}
