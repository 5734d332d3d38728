# SPDX-License-Identifier: MIT
# The GoogleTest tests that are too long for the part "quick". PROGRAM_extended and PROGRAM_slow list them by part.

# The tests of PROGRAM_short also run in "quick", as NAME.short, and then try a sample of their cases (short_form.h).
set(api_memory_test_extended OutOfMemory.OnFirstUse OutOfMemory.EachSample)
set(api_memory_test_slow OutOfMemory.EveryAllocationOfARun)
set(api_memory_test_short ${api_memory_test_extended} ${api_memory_test_slow})
set(diagnose_test_slow PlantedMistakes.AreNamedInMessages)
set(diagnose_test_short ${diagnose_test_slow})
list(APPEND diagnose_test_slow PlantedMistakes.AreNamedInPaddedBatches PlantedMistakes.AreNamedInPaddedMessages
  RememberedMistakes.AreThoseOfAFullSearchInBatches RememberedMistakes.AreThoseOfAFullSearchInMessages
  WrongIntegers.AreCorrectedAmongPaddedVarints)

# For each of these, the comment names the shorter test of the same subject that is in "quick".
set(api_test_extended
  Merge.ShardsOfRealCapturesGiveTheWholeReport       # ShardsOfSamplesGiveTheWholeReport
  Snapshot.AfterEveryPacket Snapshot.OfRealCaptures  # Every100PacketsOfTheSamples
  Storage.RealCapturesRenderAlikeAfterARoundTrip)    # SamplesRenderAlikeAfterARoundTrip
set(cli_inputs_test_slow Inputs.CutInTheFirstKilobyte)                  # CutEverywhereInOnePass
set(lint_fixtures_test_slow Routine.EachFixtureAfterItsHealthyTwin)     # StepsOfAllFixturesMixed
set(no_memory_test_slow NoMemory.EveryAllocationOfAnAnalysis)           # EveryCallStackOfAnAnalysis
set(tls_captures_test_slow TlsLoss.each_packet_once)                    # random_packets
set(tls_test_slow TlsHostile.randoms_through_the_fuzz_targets)          # the_corpus_of_the_fuzz_targets

# This test has no short form, because it must use up the fixed search budget of a whole run.
set(lint_tables_test_slow Diagnoser.TheSearchOfARunIsBounded)

# kparse_discover_tests(PROGRAM PROPERTY...): registers each test in its part. The properties are for the quick ones.
function(kparse_discover_tests program)
  set(timeouts DISCOVERY_TIMEOUT 60 PROPERTIES TIMEOUT 600)
  set(only_quick "")
  string(JOIN ":" long ${${program}_extended} ${${program}_slow})
  if(long)
    set(only_quick TEST_FILTER -${long})
  endif()
  gtest_discover_tests(${program} ${only_quick} ${timeouts} ${ARGN})
  foreach(part extended slow)
    list(JOIN ${program}_${part} ":" filter)
    if(filter)
      gtest_discover_tests(${program} TEST_FILTER ${filter} ${timeouts} LABELS ${part})
    endif()
  endforeach()
  list(JOIN ${program}_short ":" filter)
  if(filter)
    gtest_discover_tests(${program} TEST_FILTER ${filter} TEST_SUFFIX .short ${timeouts}
      LABELS self_contained ENVIRONMENT KPARSE_SHORT_FORM=1)
  endif()
endfunction()
