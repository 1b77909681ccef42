import { getProtocolKind, isRunActive } from '../../cluster/cluster.js';
import { formatRoute } from '../../ui/platform/routes.js';
import type { Feature } from '../../workbench/feature.js';
import { getLobbyProtocol } from '../../workbench/setup/protocol-choice.js';
import { OfferButton, OfferDialog, offerDialogName } from './OfferDialog.js';
import { ProgramChoice, ReviewDialog, reviewDialogName } from './ProgramChoice.js';
import { RequestForm } from './RequestForm.js';
import { RunningCode } from './RunningCode.js';
import { programsText } from './text.js';

/** Runs users' programs: offering code, choosing the code for a run, and sending an assignment's requests. */
export const programs: Feature = {
  slots: {
    startOptions: (stores) =>
      stores.room !== null &&
      !isRunActive(stores.cluster) &&
      getLobbyProtocol(stores) === 'custom' && <ProgramChoice />,
    menuItems: ({ cluster }) => (
      <>
        {cluster.rewind !== null && getProtocolKind(cluster) === 'custom' && (
          <EditLink assignment={Object(cluster.status.value.options).assignment} />
        )}
        <OfferButton />
      </>
    ),
    dialog: (_, { name }) =>
      name === offerDialogName ? <OfferDialog /> : name === reviewDialogName && <ReviewDialog />,
    commandInput: ({ room, cluster }) =>
      getProtocolKind(cluster) === 'custom' && (
        <>
          {room !== null && <RunningCode />}
          <RequestForm key={cluster.status.value.run} />
        </>
      ),
  },
};

function EditLink({ assignment }: { readonly assignment: string }) {
  return (
    <a class="button" href={formatRoute('editor', { assignment })}>
      {programsText.value.edit}
    </a>
  );
}
