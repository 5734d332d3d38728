# SPDX-License-Identifier: MIT
kparse_layer(encode
  SOURCES builder.cpp encoder.cpp fields.cpp frame.cpp place.cpp scalar.cpp tags.cpp text.cpp
  USES decode
)
