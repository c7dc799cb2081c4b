import type { SuspectWords } from "@naru/monitor/words";

const SPEED_UP_ADVICE =
  "핸들러의 처리 속도를 높이거나 더 많은 키를 동시에 처리하세요" +
  '(리스너는 ordering: "key"가 없으면 설정하고 concurrency를 늘리세요).';
const MORE_MEMBERS_ADVICE =
  "멤버를 파티션 수까지 늘리세요. 각 멤버가 이미 담당 파티션을 모두 동시에 처리 중이면 효과가 없습니다. " +
  `그럴 때는 파티션과 동시성을 늘리거나, ${SPEED_UP_ADVICE}`;
const POLL_INTERVAL_ADVICE =
  "max.poll.records를 줄이거나 max.poll.interval.ms(KafkaJS는 sessionTimeout)를 늘리세요.";

export const koreanSuspects: SuspectWords = {
  sentence: (explanations) =>
    `${explanations.length > 1 ? "가능한" : "유력한"} 원인: ${explanations.join(", 또는 ")}.`,
  each: {
    failingHandler: {
      explanation: "핸들러가 멈췄거나 계속 실패함(포이즌 필 또는 의존 서비스 장애)",
      step:
        "컨슈머 로그와 커밋된 오프셋 주변의 레코드를 확인하세요. " +
        "특정 레코드가 실패하면 핸들러를 고치거나 데드 레터 토픽으로 보내세요.",
    },
    longRecord: {
      explanation: "해당 오프셋의 레코드를 처리하는 데 오래 걸림",
      step: "아직 처리 중이라면 처리가 끝난 뒤 오프셋이 진행됩니다.",
    },
    hotKey: {
      explanation: "핫 키에 레코드가 밀려 있고 순서대로 처리해야 함",
      step:
        "멤버, 파티션, 동시성을 늘려도 한 키는 빨라지지 않습니다. 그 키의 레코드를 배치로 " +
        "처리하거나 핸들러를 더 빠르게 만드세요.",
    },
    paused: {
      explanation: "애플리케이션이 파티션을 일시 중지함",
      step: "파티션이 일시 중지되어 있으면 재개하세요.",
    },
    slowBatch: {
      explanation: "멤버가 오래 걸리는 배치를 처리 중이거나 드물게 커밋함",
      step:
        "아직 처리 중이면 더 자주 커밋하고(max.poll.records, KafkaJS는 autoCommitInterval) " +
        "멤버나 동시성을 늘리세요.",
    },
    timeout: {
      explanation: "처리 시간이 max.poll.interval.ms를 넘어 커밋이 거부됨",
      step: `멤버가 타임아웃되면 ${POLL_INTERVAL_ADVICE}`,
    },
    offByOne: {
      explanation: "레코드의 오프셋에 1을 더하지 않고 커밋함",
      step: "다음 레코드의 오프셋(처리한 오프셋 + 1)을 커밋하세요.",
    },
    stopped: {
      explanation: "컨슈머가 종료됨",
      step: "컨슈머가 실행 중이 아니면 로그에서 원인을 찾고 다시 시작하세요.",
    },
    evicted: {
      explanation: "핸들러가 멈추거나 max.poll.interval.ms를 넘어 그룹에서 제외됨",
      step: `컨슈머가 실행 중이면 멈춘 핸들러를 고치거나 ${POLL_INTERVAL_ADVICE}`,
    },
    rareCheckpoints: {
      explanation: "그룹에 가입하지 않고 실행되며 드물게 커밋함",
      step: "실행 중이면 체크포인트나 커밋이 완료되는지 확인하세요.",
    },
    skewedKeys: {
      explanation: "레코드가 일부 파티션에 몰림",
      step: "파티션별 유입 속도를 비교하고, 고르지 않으면 다른 키를 선택하세요.",
    },
    slowHost: {
      explanation: "한 멤버가 다른 멤버보다 느림",
      step: "한 멤버의 커밋이 더 느리면 그 서버를 확인하거나 재시작하세요.",
    },
    unsubscribed: {
      explanation: "그룹이 이 토픽을 더 이상 사용하지 않음",
      step: "의도적으로 구독을 중단했다면 kafka-consumer-groups.sh --delete-offsets를 실행하세요.",
    },
    restarts: {
      explanation: "멤버가 계속 재시작됨",
      step: "멤버의 비정상 종료, 헬스 체크 실패, 배포 여부를 확인하세요.",
    },
    overloaded: {
      explanation: "컨슈머가 동작하지만 밀린 레코드에 비해 느림",
      step: `랙이 계속 늘면 ${MORE_MEMBERS_ADVICE}`,
    },
    tooFewMembers: {
      explanation: "멤버가 담당 파티션들을 감당하지 못함",
      step: MORE_MEMBERS_ADVICE,
    },
    tooFewPartitions: {
      explanation: "멤버가 파티션 하나도 감당하지 못함",
      step: `멤버만 늘려서는 해결되지 않습니다. 파티션과 멤버를 함께 늘리거나, ${SPEED_UP_ADVICE}`,
    },
    unevenAssignment: {
      explanation: "한 멤버가 여러 토픽의 파티션을 맡고 다른 멤버는 유휴 상태임",
      step: "토픽 전체에 걸쳐 분배하는 round-robin 또는 sticky 할당 전략을 사용하세요.",
    },
    newPartitions: {
      explanation: "새로 추가된 파티션을 컨슈머가 인식하지 못함",
      step:
        "대기 중인 레코드를 건너뛰지 않도록 auto.offset.reset=earliest로 설정한 다음, 멤버를 재시작하거나 " +
        "수동 할당에 파티션을 추가하세요. kafka-go는 WatchPartitionChanges를 설정하세요.",
    },
    deadLetters: {
      explanation: "재전송하거나 폐기하지 않은 데드 레터가 있음",
      step:
        "'naru dlt show'로 데드 레터를 확인한 뒤 'naru dlt redrive' 또는 " +
        "'naru dlt discard'를 실행하세요.",
    },
    quota: {
      explanation: "클라이언트 쿼터가 컨슈머를 제한함",
      step:
        "컨슈머의 스로틀 시간(fetch-throttle-time-avg)이 0보다 크면 kafka-configs.sh로 " +
        "해당 클라이언트 ID나 사용자의 쿼터를 늘리세요. 0이면 쿼터는 원인이 아닙니다.",
    },
  },
};
