import { computed, effect, type Signal, signal } from '@preact/signals';
import type { NodeId } from '@quorate/shared/core';
import { QuorateError } from '../api/error.js';
import { inTime } from '../browser/index.js';
import { isCheck } from '../check/index.js';
import { browserPorts, createPageMesh, passing, Signaling, SignalingError } from '../mesh/index.js';
import {
  type Claim,
  claimIdentity,
  createIdentity,
  createVisitor,
  type FreshIdentity,
  forgetIdentity,
  keptIdentities,
  Lab,
  type LabListener,
  type NodeFailure,
} from '../node/index.js';
import { reloadIfOutdated } from '../outdated.js';
import {
  checkName,
  createDocument,
  foundRoom,
  hostKeyOf,
  Quorate,
  Room,
  type RoomVersion,
} from '../room/index.js';
import { strings } from '../strings/index.js';
import type { App, KeptName, Notice, Problem } from '../views/index.js';
import { fullMeshOf, parseAddress, searchOf } from './address.js';
import { browserName } from './browser-name.js';
import { asQuorateError, checkCode, checkHostKey } from './checks.js';
import { browserPage } from './page.js';
import { RoomSignals } from './room-signals.js';
import { type KeptRoom, nothingKept, RoomStorage } from './room-storage.js';
import { PageServer } from './server/page-server.js';
import { linkIdentity, seatProver, signerOf } from './signatures.js';
import { isWorkerMissing, keepWorker, startWorker } from './start-worker.js';

/**
 * This page's identity in its room. A watching page has a temporary node id for its links and no persistent
 * identity.
 */
type Seat = {
  readonly nodeId: NodeId;
  /** The key pair that proves ownership of the node id. */
  readonly proves: FreshIdentity;
  readonly code: string;
  readonly name: string;
  readonly claim: Claim | null;
};

/** The member name of a watch-only page, as the server and other tabs see it. */
const watcherName = 'Watching';
/** Start-up reports that it is slow after this time, and keeps waiting. */
const slowStartMs = 5_000;
/** A save that takes longer than this is reported on the screen. */
const slowSaveMs = 10_000;
const serverRetryMs = 1_000;

function seatOf(claim: Claim, code: string): Seat {
  const { nodeId, name } = claim.identity;
  return { nodeId, proves: claim.identity, code, name, claim };
}

/** Creates the first version of a new room's document, signed by its host. */
function found({ identity }: Claim, code: string): Promise<RoomVersion> {
  const document = createDocument(code, identity.nodeId, Date.now(), strings.value.control.words);
  return new Promise((resolve, reject) =>
    foundRoom(signerOf(identity), document, (version) => {
      if (version === null)
        reject(new QuorateError('internal', 'The browser could not create a signature. Reload this tab.'));
      else resolve(version);
    }),
  );
}

function createLab({ identity, origin }: Claim, listener: LabListener): Lab {
  const { nodeId, room, keys, generation } = identity;
  return new Lab({
    self: nodeId,
    room,
    keys,
    fence: { generation },
    returning: origin === 'returning',
    listener,
    createWorker: startWorker,
    ...browserPage,
  });
}

/** The application for a real room, with WebRTC links and a node running in a Web Worker. */
export class LiveApp extends RoomSignals implements App {
  readonly page: Signal<'front' | 'joining' | 'room' | 'error'> = signal('front');
  readonly problem: Signal<Problem | null> = signal(null);
  /** What start-up is waiting for, if that is known. */
  readonly #waitingFor: Signal<string | null> = signal(null);
  readonly #isSlow = signal(false);
  readonly progress = computed(
    () => this.#waitingFor.value ?? (this.#isSlow.value ? strings.value.joining.slow : null),
  );
  readonly nodeFailure: Signal<NodeFailure | null> = signal(null);
  readonly #isPacketRefused = signal(false);
  /** Whether the latest room state has not been saved, because the save failed or is slow. */
  readonly #isUnkept = signal(false);
  readonly #isChunkMissing = signal(false);
  /** The server rejects this page's version of the signaling protocol. */
  readonly #isIncompatible = signal(false);
  readonly notice = computed<Notice | null>(() => {
    if (this.#isIncompatible.value) return 'server-upgraded';
    if (this.room.value !== null && (this.#isChunkMissing.value || isWorkerMissing.value))
      return 'load-failed';
    if (typeof RTCPeerConnection === 'undefined' && !this.#signaling.hasRelay) return 'no-links';
    if (this.#isUnkept.value) return 'not-kept';
    if (this.isMixed.value) return 'mixed-versions';
    return this.#isPacketRefused.value ? 'packet-too-large' : null;
  });
  readonly lab = null;
  readonly invitedTo = invitation();
  readonly reopened: Signal<number | null> = signal(null);
  readonly #storage = new RoomStorage();
  readonly #signaling = new Signaling();
  readonly #server = new PageServer(this.#signaling);
  readonly addresses = this.#server.pages;
  /** The home page may stay open across a server upgrade. Any other URL enters a room right after loading. */
  readonly #mayBeOutdated = parseAddress(window.location.search).page === 'front';
  #watching = false;
  #claimed: Claim | null = null;
  #room: Room | null = null;

  constructor() {
    super(new Quorate());
    window.addEventListener('vite:preloadError', ({ payload }) => {
      // The system's fonts are a good enough fallback.
      if (!payload.message.includes('/fonts-')) this.#isChunkMissing.value = true;
    });
    effect(() => {
      // Another member has joined, so stop asking whether to continue the reopened room.
      if (this.room.value?.tabs.some((tab) => !tab.self && tab.presence === 'here') === true)
        this.reopened.value = null;
    });
  }

  get watching(): boolean {
    return this.#watching;
  }

  async kept(): Promise<readonly KeptName[]> {
    return keptIdentities();
  }

  host(typed: string): Promise<void> {
    return this.#enter(async () => {
      const name = checkName(typed);
      const fresh = await createIdentity();
      this.#signaling.proveBy(seatProver(fresh));
      const { code } = await this.#untilServerResponds(() => this.#signaling.open(name, fresh.nodeId));
      const claim = await this.#claim(code, name, fresh);
      const seat = seatOf(claim, code);
      const version = await found(claim, code);
      // Save immediately. If the host closed the tab before the next save, the room would be left without a
      // host.
      await this.#storage.save({ ...nothingKept, node: seat.nodeId, version, byLink: true });
      await this.#sit(seat, { ...nothingKept, version, byLink: true }, true);
    });
  }

  join(code: string, name: string, key: string | null): Promise<void> {
    return this.#enter(async () => {
      const room = checkCode(code);
      const hostKey = checkHostKey(key);
      const claim = await this.#claim(room, checkName(name));
      const seat = seatOf(claim, room);
      const kept = await this.#load(seat, hostKey);
      // A removed tab may have been readmitted. It joins as a newcomer, so that it needs other members to be
      // present.
      const isMember = kept.version?.document.removed.includes(seat.nodeId) === false;
      await this.#sit(seat, kept, await this.#joinServer(seat, isMember), hostKey);
    });
  }

  watch(code: string, key: string | null): Promise<void> {
    return this.#enter(async () => {
      const room = checkCode(code);
      const hostKey = checkHostKey(key);
      const fresh = await createVisitor();
      this.#watching = true;
      const seat = { nodeId: fresh.nodeId, proves: fresh, code: room, name: watcherName, claim: null };
      await this.#sit(seat, nothingKept, await this.#joinServer(seat, false), hostKey);
    });
  }

  chooseAddress(address: string): void {
    this.#server.choose(address);
  }

  continueRoom(): void {
    this.reopened.value = null;
  }

  async openNew(): Promise<void> {
    const name = this.#claimed?.identity.name ?? '';
    await this.#leaveRoom();
    window.location.assign(`?${new URLSearchParams({ host: '1', name })}`);
  }

  async leave(): Promise<void> {
    await this.#leaveRoom();
    window.location.assign('./');
  }

  async joinAsNewNode(): Promise<void> {
    if (this.#claimed === null) return;
    const { identity } = this.#claimed;
    await this.#leaveRoom();
    identity.release();
    await forgetIdentity(identity.room, identity.name);
    // The address names the room and the name.
    window.location.reload();
  }

  async #leaveRoom(): Promise<void> {
    this.#room?.leave();
    await this.#signaling.leave();
  }

  /** Runs one procedure for entering a room. An error is shown on screen and also rethrown for scripts. */
  async #enter(way: () => Promise<void>): Promise<void> {
    this.problem.value = null;
    this.page.value = 'joining';
    const slowTimer = setTimeout(() => {
      this.#isSlow.value = true;
    }, slowStartMs);
    try {
      // The address already names the room, so the reloaded page enters it.
      if (this.#mayBeOutdated) await reloadIfOutdated();
      await this.#server.found;
      await way();
      // The first peer may already have reported that the room has ended.
      this.page.value = this.problem.value === null ? 'room' : 'error';
    } catch (cause) {
      const error = asQuorateError(cause);
      this.problem.value = { code: error.code, message: error.message };
      this.page.value = 'error';
      // The clean-up can fail for the same reason as the join.
      await this.#giveUpClaim().catch((left: unknown) => console.warn('Could not clean up after a failed join:', left));
      throw error;
    } finally {
      clearTimeout(slowTimer);
      this.#isSlow.value = false;
      this.#waitingFor.value = null;
    }
  }

  /** Repeats a request for as long as the server is unreachable. A timeout may only mean that this device or the network is slow. */
  async #untilServerResponds<Response>(request: () => Promise<Response>): Promise<Response> {
    for (;;) {
      try {
        const response = await request();
        this.#waitingFor.value = null;
        return response;
      } catch (error) {
        if (!(error instanceof SignalingError && error.code === 'unreachable')) throw error;
      }
      this.#waitingFor.value = strings.value.joining.noServer;
      await new Promise((resolve) => setTimeout(resolve, serverRetryMs));
      this.#signaling.extendTimeouts();
    }
  }

  async #claim(room: string, name: string, fresh?: FreshIdentity): Promise<Claim> {
    this.#claimed = await claimIdentity({
      room,
      name,
      ...(fresh === undefined ? {} : { fresh }),
      onWaiting: ({ name: waitingFor, remainingMs }) => {
        this.#waitingFor.value = strings.value.joining.waiting(waitingFor, Math.ceil(remainingMs / 1000));
      },
      onSucceeded: () => this.#end(strings.value.joining.succeeded),
    });
    this.#waitingFor.value = null;
    return this.#claimed;
  }

  /**
   * Releases the claimed identity after a failed join, and deletes it if the node has never been in the room.
   */
  async #giveUpClaim(): Promise<void> {
    const claim = this.#claimed;
    if (claim === null || this.#room !== null) return;
    this.#claimed = null;
    const { room, name } = claim.identity;
    claim.identity.release();
    if (claim.origin !== 'returning') await forgetIdentity(room, name);
  }

  /** Stops this tab because another tab has taken over its node. Two tabs must never act as the same node. */
  #end(message: string): void {
    this.#room?.halt();
    this.#signaling.close();
    this.problem.value = { code: 'succeeded', message };
    this.page.value = 'error';
  }

  /**
   * Loads this node's stored room state. An ended room is loaded too, so that this tab can inform members
   * that missed the end.
   */
  async #load({ code, nodeId }: Seat, hostKey: string | null): Promise<KeptRoom> {
    const kept = await this.#storage.load(code, nodeId);
    const { version } = kept;
    // The stored room has a different host than the link names, so it is another room with the same code.
    if (hostKey !== null && !(version?.document.host.startsWith(hostKey) ?? false)) return nothingKept;
    return kept;
  }

  /**
   * Handles the end of the room or this tab's removal. After the end, the tab stays connected to inform
   * members that return later.
   */
  async #over(why: 'ended' | 'removed', changedAtMs: number): Promise<void> {
    // Wait for the save first. Otherwise a user who reloads immediately would find the room still running.
    await inTime(this.#storage.settled()).catch((cause: unknown) =>
      console.warn('The room has not been saved yet:', cause),
    );
    this.problem.value = { code: why, message: '', atMs: why === 'ended' ? changedAtMs : null };
    this.page.value = 'error';
    if (why === 'removed') await this.#leaveRoom();
  }

  /**
   * Joins the room on the signaling server and resolves to whether that succeeded. A returning member can
   * enter while the server is unavailable, and connects to its peers once the server is back.
   */
  async #joinServer({ nodeId, code, name, claim, proves }: Seat, known: boolean): Promise<boolean> {
    this.#signaling.proveBy(seatProver(proves));
    try {
      const request = { code, name, nodeId, watch: claim === null, known };
      const join = () => this.#signaling.join(request);
      const { members } = await (known ? join() : this.#untilServerResponds(join));
      if (known || !isCheck(members, nodeId)) return true;
      await this.#signaling.leave();
      throw new QuorateError('is-check', strings.value.errors['is-check']);
    } catch (error) {
      if (known && error instanceof SignalingError && passing.has(error.code)) return false;
      throw error;
    }
  }

  async #sit(seat: Seat, kept: KeptRoom, isSeated: boolean, linkKey: string | null = null): Promise<void> {
    const { nodeId: self, proves, code, name, claim } = seat;
    const watching = claim === null;
    const keptKey = kept.version === null || !kept.byLink ? null : hostKeyOf(kept.version.document.host);
    const hostKey = linkKey ?? keptKey;
    const signer = signerOf(proves);
    const ports = browserPorts(() => this.#signaling.iceServers);
    const mesh = createPageMesh(this.#signaling, linkIdentity(code, signer), ports);
    const fullMeshMax = fullMeshOf(window.location.search);
    const room = new Room({
      self,
      name,
      code,
      browser: browserName(navigator.userAgent),
      page: browserPage,
      mesh,
      fullMeshMax,
      version: kept.version,
      hostKey,
      tabs: kept.tabs,
      signer: watching ? null : signer,
      lies: kept.lies,
      answers: kept.answers,
      createLab: claim === null ? null : (listener) => createLab(claim, listener),
      introduce: (wanted) => {
        if (wanted) this.#signaling.resume();
        else this.#signaling.pause();
      },
      save: (toKeep, done) => {
        if (watching) return done(null);
        // A slow save shows a notice until it completes. It has not failed, so the caller keeps waiting.
        const slowTimer = setTimeout(() => {
          this.#isUnkept.value = true;
        }, slowSaveMs);
        const settle: typeof done = (error) => {
          clearTimeout(slowTimer);
          this.#isUnkept.value = error !== null;
          done(error);
        };
        this.#storage.save({ ...toKeep, node: self, byLink: hostKey !== null }).then(
          () => settle(null),
          (cause: unknown) => settle(asQuorateError(cause)),
        );
      },
      onOver: (why, changedAtMs) => {
        this.#over(why, changedAtMs).catch((cause: unknown) =>
          console.error('Could not leave the room on the server:', cause),
        );
      },
    });
    this.#room = room;
    await this.#opened(room, claim?.origin === 'returning');
    this.quorate.attach(room);
    this.#connect(room);
    // Members may have joined or left while the disk was being opened.
    const { members } = this.#signaling;
    room.setMembers(members);
    const isAlone = isSeated && members.every((member) => member.nodeId === self);
    if (kept.savedAtMs !== null && kept.version !== null && isAlone) this.reopened.value = kept.savedAtMs;
    const search = searchOf(
      { page: watching ? 'watch' : 'join', room: code, name, key: hostKey },
      fullMeshMax,
    );
    history.replaceState(null, '', `${search}${window.location.hash}`);
  }

  /**
   * Waits until the node's disk is open, and aborts a first join if that fails. A node that others have seen
   * must be able to return with its state.
   */
  async #opened(room: Room, isReturning: boolean): Promise<void> {
    const { lab } = room;
    if (lab === null) return;
    await new Promise<void>((done) => lab.opened(done));
    const { failure } = lab;
    // A returning tab enters with its node crashed: it can still run the room, restart the node or join as a new one.
    if (failure === null || isReturning) return;
    room.halt();
    this.#room = null;
    await this.#signaling.leave();
    if (isWorkerMissing.value) throw new QuorateError('load-failed', strings.value.errors['load-failed']);
    throw new QuorateError(failure.isDiskUnreadable ? 'browser-refused' : 'worker-failed', failure.why);
  }

  #connect(room: Room): void {
    this.#signaling.onMembers((members) => room.setMembers(members));
    this.#signaling.onState((state) => {
      room.setServer(state);
      if (state !== 'online') return;
      this.#isIncompatible.value = false;
      if (room.lab !== null) keepWorker();
    });
    this.#signaling.onError((error) => {
      if (error.code === 'replaced') return this.#end(error.message);
      if (error.code === 'version-mismatch') this.#isIncompatible.value = true;
      if (error.code === 'packet-too-large') this.#isPacketRefused.value = true;
      console.warn(`Signaling server error: ${error.message}`);
    });
    room.setServer(this.#signaling.state);
    const showFailure = (): void => {
      this.nodeFailure.value = room.lab?.failure ?? null;
    };
    room.onChange(showFailure);
    showFailure();
    this.follow(room);
    // Cache the worker's scripts, because the server may become unavailable at any time.
    if (room.lab !== null) keepWorker();
  }
}

/** Returns the room code and host key from this page's URL, or null if it is not an invitation. */
function invitation(): App['invitedTo'] {
  const address = parseAddress(window.location.search);
  if (address.page === 'host' || address.room === null) return null;
  return { room: address.room, key: address.key };
}
