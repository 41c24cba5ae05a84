import type { ReactNode } from 'react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { create } from 'zustand';
import { MIXED } from '../../../course/scenarios/scenarios.ts';
import { hasMixedWorkers } from '../../base/stores/hasMixedWorkers.ts';
import type { KeyAfter } from '../../base/kit/translate.ts';
import { queryParameters, linkSteps } from '../../base/link/address.ts';
import { BLOCK_PANELS, figureOf, FIGURES } from '../../base/link/blockPanels.ts';
import { CHOICES } from '../../base/link/parseLink.ts';
import { useEditor } from '../../base/stores/editorStore.ts';
import { allContents } from '../editor/opening/fileContents.ts';
import { FileChoice } from './FileChoice.tsx';
import { fileStep } from './fileStep.ts';
import './linkForm.css';
import { listFiles } from './listFiles.ts';
import { hasSecret } from './secrets.ts';
import { LinkResult } from './LinkResult.tsx';
import { pageAddress } from './makeShare.ts';
import type { LinkDraft } from './snippets.ts';
import { newStep, StepList } from './StepList.tsx';
import { linkParameters } from '../../base/screen/screenCodec.ts';
import { currentScreen, useScreen } from '../../base/screen/currentScreen.ts';

const SETTINGS = [
  'scenario',
  'nodes',
  'seed',
  'panel',
  'select',
  'lesson',
  'pace',
  'lang',
  'view',
  'show',
  'tab',
  'services',
  'details',
] as const;
const BLOCK_SETTINGS = ['height', 'figure'] as const;
const EXAMPLES: Readonly<Record<string, string>> = {
  nodes: 'cpu=2;name=big,cpu=8',
  seed: '1',
  select: 'Pod/default/web',
  lesson: 'raft',
  show: 'matrix',
  services: '30000',
};

/** The form has its own choice of panels. */
const NO_PANEL = { panel: '', enlarged: false } as const;

/** What the user has changed in the form; it outlasts the dialog. */
const useEdits = create<Partial<LinkDraft> & { readonly panels?: readonly string[] }>(() => ({}));

/** Returns the page's own link, or one that applies the manifest in the editor. */
function firstDraft(): LinkDraft {
  const own = queryParameters(window.location.search);
  if (!own.has('scenario') && !own.has('nodes') && hasMixedWorkers()) own.set('scenario', MIXED.id);
  const steps = linkSteps(window.location);
  return {
    page: pageAddress(),
    query: {
      ...Object.fromEntries(
        ['scenario', 'nodes', 'seed', 'lesson'].map((name) => [name, own.get(name) ?? '']),
      ),
      // The steps build another cluster, which lacks the events behind a scene or a table.
      ...linkParameters({ ...currentScreen(), ...NO_PANEL, why: '', scene: '', since: 0 }),
    },
    steps:
      steps.length > 0 || own.has('lesson')
        ? steps
        : [newStep('apply')].filter(({ value }) => value !== ''),
  };
}

function Setting({ name, query }: { name: KeyAfter<'link:about.'>; query: LinkDraft['query'] }) {
  const { t } = useTranslation('link');
  const choices = CHOICES.get(name);
  const field = {
    value: query[name] ?? '',
    onChange: (e: { target: { value: string } }) =>
      useEdits.setState({ query: { ...query, [name]: e.target.value } }),
  };
  return (
    <label className="link-field">
      <span>
        <code>{name}=</code> {t(`about.${name}`)}
      </span>
      {choices ? (
        <select {...field}>
          <option value="">–</option>
          {choices.map((c) => (
            <option key={c}>{c}</option>
          ))}
        </select>
      ) : (
        <input {...field} placeholder={EXAMPLES[name]} spellCheck={false} autoCapitalize="off" />
      )}
    </label>
  );
}

function PanelChoice({ panels }: { panels: readonly string[] }) {
  const { t } = useTranslation('link');
  const toggle = (name: string): void => {
    const isAlone = figureOf(name) && !panels.includes(name);
    const others = BLOCK_PANELS.filter((p) => panels.includes(p) !== (p === name));
    useEdits.setState({ panels: isAlone ? [name] : others });
  };
  return (
    <fieldset className="link-choices">
      <legend>{t('panels')}</legend>
      {[...BLOCK_PANELS.filter((name) => name !== 'lessons'), ...FIGURES].map((name) => (
        <label key={name}>
          <input type="checkbox" checked={panels.includes(name)} onChange={() => toggle(name)} />
          <code>{name}</code>
        </label>
      ))}
    </fieldset>
  );
}

/** Lists the editor's files. A file is in a written link while a step carries it. */
function FilesInSteps({ steps }: Pick<LinkDraft, 'steps'>) {
  const { t } = useTranslation('share');
  const files = useEditor((state) => state.files).filter(({ text }) => text !== '');
  const [listed] = useState(() =>
    listFiles(
      files.map(({ name }) => name),
      allContents(),
    ),
  );
  const carries = (step: LinkDraft['steps'][number], file: (typeof files)[number]): boolean =>
    step.value === fileStep(file).value;
  const toggle = ([name]: readonly string[]): void => {
    const file = files.find((other) => other.name === name)!;
    const rest = steps.filter((step) => !carries(step, file));
    useEdits.setState({ steps: rest.length < steps.length ? rest : [...steps, fileStep(file)] });
  };
  const excluded = files.filter((file) => !steps.some((step) => carries(step, file)));
  return (
    <>
      <FileChoice
        files={listed}
        excluded={new Set(excluded.map(({ name }) => name))}
        onTick={toggle}
      />
      {steps.some(({ value }) => hasSecret(value)) && (
        <p className="share-warning">{t('secrets.steps')}</p>
      )}
    </>
  );
}

interface Props {
  readonly isBlock: boolean;
  /** This moment's share code, and the list of what it contains. */
  readonly code: string | undefined;
  readonly hasHistory: boolean;
  readonly contents: ReactNode;
}

/** Builds a written link or a block, and explains each parameter. */
export function LinkForm({ isBlock, code, hasHistory, contents }: Props) {
  const { t } = useTranslation('link');
  const [first] = useState(firstDraft);
  const screen = useScreen();
  const look = hasHistory ? linkParameters({ ...screen, ...NO_PANEL }) : {};
  const [recorded, setRecorded] = useState(false);
  const { panels = [first.query['lesson'] ? 'lesson' : 'map'], ...edits } = useEdits();
  const isFigure = isBlock && figureOf(panels.join()) !== undefined;
  const written = isFigure ? { ...first, query: {}, steps: [] } : { ...first, ...edits };
  const draft = recorded && !isFigure ? { ...first, query: look, steps: [], code } : written;
  const hasFields = !recorded && !isFigure;
  return (
    <>
      <div className="link-form">
        <p>{t(isBlock ? 'intro.block' : 'intro.link')}</p>
        {isBlock && <PanelChoice panels={panels} />}
        {isBlock && !isFigure && (
          <label className="link-choices">
            <input
              type="checkbox"
              checked={recorded}
              onChange={(e) => setRecorded(e.target.checked)}
            />
            {t('recorded')}
          </label>
        )}
        {hasFields ? <FilesInSteps steps={draft.steps} /> : !isFigure && contents}
        {hasFields && (
          <StepList steps={draft.steps} onChange={(steps) => useEdits.setState({ steps })} />
        )}
        {hasFields && (
          <fieldset className="link-settings">
            <legend>{t('settings')}</legend>
            {[...SETTINGS, ...(isBlock ? BLOCK_SETTINGS : [])].map((name) => (
              <Setting key={name} name={name} query={draft.query} />
            ))}
          </fieldset>
        )}
      </div>
      {(hasFields || isFigure || code !== undefined) && (
        <LinkResult draft={draft} panels={isBlock ? panels.join(',') || 'map' : undefined} />
      )}
    </>
  );
}
