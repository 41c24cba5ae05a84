import { Link, Menu, Pencil, X } from 'lucide-react';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { editCopyUrl } from '../../../base/experimentFiles/editCopyUrl.ts';
import { Button, IconButton } from '../../../base/kit/Button.tsx';
import { ManualLink } from '../../../base/kit/ManualLink.tsx';
import { useEscape } from '../../../base/kit/useEscape.ts';
import { NARROW, useMedia } from '../../../base/kit/useMedia.ts';
import { queryParameters } from '../../../base/link/address.ts';
import { LanguageMenu } from '../../../base/link/LanguageMenu.tsx';
import { itemKeyOf } from '../../curriculum/bar/itemKey.ts';
import { Brand } from '../Brand.tsx';
import { panelName } from '../panels.ts';
import { PresentMenu } from '../menus/PresentMenu.tsx';
import { SearchButton } from '../search/SearchButton.tsx';
import { ThemeButton } from '../ThemeButton.tsx';
import { CourseBar } from './lateCourse.ts';
import { PageLink } from './PageLink.tsx';
import { CourseLink } from '../../curriculum/bar/CourseLink.tsx';

interface Props {
  /** The name of the experiment, once it is open. */
  readonly name: string | undefined;
  readonly onShare: () => void;
}

function ClusterLink() {
  const { t } = useTranslation('frame');
  return (
    <PageLink className="btn bare" data-id="button/my-cluster" to={{}}>
      {t('myCluster')}
    </PageLink>
  );
}

function LessonsLink() {
  const { i18n } = useTranslation('frame');
  return (
    <PageLink className="btn" data-id="button/lessons-page" to={{ panel: 'lessons' }}>
      {panelName('lessons', i18n.language)}
    </PageLink>
  );
}

/** The way back to the experiment's chapter, or else to the Lessons page. */
function WayBack({ name }: Pick<Props, 'name'>) {
  // An experiment that is still loading, or cannot be opened, can be skipped too.
  const linked = name ?? queryParameters(window.location.search).get('experiment') ?? '';
  return <CourseBar itemKey={itemKeyOf('experiment', linked)} fallback={<LessonsLink />} />;
}

function EditLink({ name }: { name: string }) {
  const { t } = useTranslation('experiment');
  return (
    <CourseLink className="btn bare" data-id="experiment/edit" href={editCopyUrl(name)}>
      <Pencil size={16} strokeWidth={1.75} />
      {t('edit')}
    </CourseLink>
  );
}

function Tools({ name, onShare }: Props) {
  const { t } = useTranslation('frame');
  return (
    <>
      {name && <EditLink name={name} />}
      {name && (
        <Button
          look="bare"
          icon={Link}
          data-id="button/share"
          aria-haspopup="dialog"
          onClick={onShare}
        >
          {t('share')}
        </Button>
      )}
      {name && <PresentMenu />}
      <LanguageMenu short={false} />
      <ThemeButton />
      <ManualLink page="experiments" />
    </>
  );
}

function NarrowBar(props: Props) {
  const { t } = useTranslation('frame');
  const [isOpen, setOpen] = useState(false);
  useEscape(isOpen && (() => setOpen(false)));
  return (
    <header className="narrow-head">
      <div className="bar">
        <WayBack name={props.name} />
        <span className="grow" />
        <SearchButton />
        <IconButton
          icon={isOpen ? X : Menu}
          label={t('settings')}
          data-id="button/settings"
          aria-expanded={isOpen}
          onClick={() => setOpen(!isOpen)}
        />
      </div>
      {isOpen && (
        <nav className="experiment-menu" aria-label={t('settings')}>
          <div className="flex-spread">
            <Brand name />
            <ClusterLink />
          </div>
          <div className="flex-spread">
            <Tools {...props} />
          </div>
        </nav>
      )}
    </header>
  );
}

/** The top bar of an experiment's page. It has no clock, because the user's cluster is not shown here. */
export function ExperimentBar(props: Props) {
  if (useMedia(NARROW)) return <NarrowBar {...props} />;
  return (
    <header className="bar experiment-bar">
      <Brand name />
      <WayBack name={props.name} />
      <span className="grow" />
      <SearchButton />
      <ClusterLink />
      <Tools {...props} />
    </header>
  );
}
