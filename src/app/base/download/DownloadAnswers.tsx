import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Button } from '../kit/Button.tsx';
import { forgetConsent, readConsent } from './consent.ts';
import './download.css';
import { PAGE_BASE } from './pageDownloads.ts';

/** Says which answers about downloads the browser remembers, and takes them back. */
export function DownloadAnswers() {
  const { t } = useTranslation('download');
  const [{ typed, paths }] = useState(readConsent);
  const [isForgotten, setForgotten] = useState(false);
  if (PAGE_BASE === '' || (typed === undefined && paths.length === 0)) return null;
  const { host } = new URL(PAGE_BASE);
  const answers = [
    typed !== undefined && t(typed ? 'answer.allowed' : 'answer.refused', { host }),
    paths.length > 0 && t('answer.files', { host, count: paths.length }),
  ];
  return (
    <p className="download-answers flex-spread">
      <output>{isForgotten ? t('forgotten') : answers.filter(Boolean).join(' ')}</output>
      <Button
        data-id="download/forget"
        aria-disabled={isForgotten}
        onClick={() => {
          forgetConsent();
          setForgotten(true);
        }}
      >
        {t('forget')}
      </Button>
    </p>
  );
}
