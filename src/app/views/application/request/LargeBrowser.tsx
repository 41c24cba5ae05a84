import { BrowserWindow } from './BrowserWindow.tsx';
import { useRequest } from './requestStore.ts';
import { TaskButtons } from './TaskButtons.tsx';
import { useAddresses } from './useAddresses.ts';
import './largeBrowser.css';

/** The simulated browser as a tab of a lesson. The diagram may be out of sight, so the page does not wait for the dot. */
export function LargeBrowser() {
  const waits = useRequest((s) => s.sending === 'browser' && !s.visited);
  useAddresses();
  return (
    <BrowserWindow className="browser-window browser-large" waits={waits}>
      <TaskButtons />
    </BrowserWindow>
  );
}
