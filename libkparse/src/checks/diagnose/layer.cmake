# SPDX-License-Identifier: MIT
kparse_layer(diagnose
  SOURCES batch_layout.cpp broken_batches.cpp containers.cpp diagnoser.cpp message_layout.cpp
          mistake_text.cpp probe.cpp search.cpp verify.cpp wording.cpp
  USES dump
)
