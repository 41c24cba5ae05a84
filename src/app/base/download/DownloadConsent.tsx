import { late } from '../kit/late.tsx';
import { useDownloadQuestion } from '../stores/downloadStore.ts';

const DownloadDialog = late(async () => (await import('./DownloadDialog.tsx')).DownloadDialog);

/** Asks for the user's consent while a download waits for it. */
export function DownloadConsent() {
  const question = useDownloadQuestion();
  return (
    question && (
      <DownloadDialog key={question.path} question={question} onClose={() => question.answer()} />
    )
  );
}
