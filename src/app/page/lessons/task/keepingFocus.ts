/** Runs the action of a button that then disappears. The task's main button takes the focus. */
export async function keepingFocus(action: () => unknown): Promise<void> {
  await action();
  requestAnimationFrame(() => {
    if (document.activeElement === document.body)
      document.querySelector<HTMLElement>('.task-actions > :last-child')?.focus();
  });
}
