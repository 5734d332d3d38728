// SPDX-License-Identifier: MIT
// The released options of each command, with "|" after the shortest abbreviation that worked. No later option can take
// these. After recording a release, run tests/command/cli/abbreviations.py with --update.
{"audit",
 "a|pi b|uffer cl|ient col|or conf|ig conv|ersation d|uration fa|il-on fi|lter fo|rmat fr|om g|roup he|lp ho|st "
 "i|nterface k|eylog max-b|atch max-r|atio me|mory-budget na|mes no|-config no-p|ager o|utput port-|only pr|ogress "
 "q|uiet r|ing ta|rget th|reads topic-|id u|ser v|erbose w|rite "},
{"completions",
 "c|olor h|elp n|o-pager o|utput q|uiet v|erbose "},
{"conform",
 "ce|rt co|lor cou|nt f|ormat h|elp j|unit k|ey m|ap n|o-pager or|dered ou|tput p|roperties q|uiet r|ecordings "
 "s|cenario ti|meout tl|s to|pic-prefix v|erbose "},
{"craft",
 "c|olor h|elp n|o-pager o|utput q|uiet v|erbose "},
{"decode",
 "an|notate a|pi-key ba|tch bi|nary by|tes c|olor d|raft-headers fa|il-on f|ormat fr|ame header-|register hel|p "
 "k|ey-schema max-b|atch max-r|atio me|ssage n|o-pager o|utput p|ayload q|uiet ra|w-records re|cords registry-ce|rt "
 "registry-h|eader registry-k|ey registry-ti|meout registry-to|ken registry-u|ser sc|hemas s|ecrets u|nknown-tags "
 "va|lue-schema verb|ose vers|ion "},
{"decrypt",
 "a|pi b|uffer cl|ient col|or con|versation d|uration e|mbed-secrets fi|lter fo|rmat fr|om g|roup h|elp ho|st "
 "i|nterface k|eylog max-b|atch max-r|atio me|mory-budget n|ames n|o-pager o|utput port-|only pr|ogress q|uiet r|ing "
 "s|treams t|hreads topic-|id u|ser v|erbose w|rite "},
{"diff",
 "a|pi b|uffer cl|ient col|or con|versation d|uration fi|lter fo|rmat fr|om g|roup he|lp ho|st i|nterface k|eylog "
 "max-b|atch max-r|atio me|mory-budget n|ames no|-pager o|utput port-|only pr|ogress q|uiet r|ing s|ignificance "
 "th|reads topic-|id u|ser v|erbose w|rite "},
{"dump",
 "a|pi bu|ffer b|ytes captured-h|osts captured-o|n cl|ient col|or con|versation cou|nt de|code-values d|raft-headers "
 "du|ration fi|lter fo|rmat fr|om g|roup hea|der-register hel|p ho|st i|nterface key-|schema k|eylog max-b|atch "
 "max-r|atio me|mory-budget n|ames no|-pager o|utput pa|cket port-|only pr|ogress q|uiet r|ecords registry-ce|rt "
 "registry-h|eader registry-k|ey registry-ti|meout registry-to|ken registry-u|ser ri|ng sc|hemas s|ecrets sh|ard "
 "th|reads topic-|id u|ser va|lue-schema v|erbose w|rite "},
{"encode",
 "b|atch c|olor d|efaults fo|rmat fr|ame hea|der hel|p m|essage n|o-pager o|utput q|uiet r|aw u|nknown-tags verb|ose "
 "vers|ion "},
{"extract",
 "a|pi b|uffer cl|ient col|or con|versation d|raft-headers du|ration fi|lter fr|om g|roup hea|der-register hel|p "
 "ho|st i|nterface k|eylog max-b|atch max-r|atio me|mory-budget n|ames no|-pager o|utput pa|cket port-|only "
 "pr|ogress q|uiet redact-|names ri|ng th|reads topic-|id u|ser v|erbose w|rite "},
{"frames",
 "a|pi b|uffer captured-h|osts captured-o|n cl|ient col|or con|versation cou|nt d|uration en|ds e|rrors fi|lter "
 "fo|rmat fr|om g|roup he|lp ho|st i|nterface k|eylog max-b|atch max-r|atio me|mory-budget n|ames no|-pager o|utput "
 "pa|cket port-|only pr|ogress q|uiet r|ing s|ecrets sh|ard sl|ower-than th|reads topic-|id u|ser v|erbose w|rite "},
{"groups",
 "al|l ap|i b|uffer cl|ient col|or con|versation d|uration fi|lter fo|rmat fr|om g|roup he|lp ho|st i|nterface "
 "k|eylog max-b|atch max-r|atio me|mory-budget n|ames no|-pager o|utput port-|only pr|ogress q|uiet r|ing ta|ble "
 "th|reads topic-|id u|ser v|erbose w|rite "},
{"headers",
 "al|l ap|i b|uffer captured-h|osts captured-o|n cl|ient c|olor con|versation dr|aft-headers du|ration fi|lter "
 "f|ormat fr|om g|roup hea|der-register hel|p ho|st i|nterface k|eylog max-b|atch max-r|atio me|mory-budget na|mes "
 "n|o-pager o|utput port-|only pr|ogress q|uiet r|egister req|uire ri|ng s|hard th|reads u|ser v|erbose w|rite "},
{"lint",
 "al|l allo|w-injected ap|i b|aseline bu|ffer cl|ient col|or com|pacted conf|ig conv|ersation de|code-values "
 "d|raft-headers du|ration fa|il-on fi|lter fo|rmat fr|om g|roup he|lp ho|st i|gnore in|terface key-|schema k|eylog "
 "max-b|atch max-r|atio me|mory-budget na|mes no|-config no-p|ager o|utput port-|only pr|ogress q|uiet "
 "registry-ce|rt registry-h|eader registry-k|ey registry-ti|meout registry-to|ken registry-u|ser ri|ng sc|hemas "
 "sel|ect th|reads topic-|id u|ser va|lue-schema v|erbose w|rite-baseline "},
{"man",
 "c|olor h|elp n|o-pager o|utput q|uiet v|erbose "},
{"merge",
 "a|ll allo|w-injected b|rief c|olor d|etails fa|il-on-incident f|ormat h|elp l|int ma|x-lag m|emory-budget n|o-lint "
 "no-p|ager o|utput q|uiet ta|ble t|opic-id v|erbose "},
{"proxy",
 "a|ll allo|w-injected ba|seline by|tes ce|rt col|or com|pacted con|fig dea|dline de|code-values d|raft-headers "
 "du|ration fai|l-on fau|lt fo|rmat hea|der-register hel|p i|gnore k|ey key-|schema l|isten max-b|atch max-r|atio "
 "me|mory-budget n|o-config no-p|ager o|utput p|roperties q|uiet r|ecords registry-ce|rt registry-h|eader "
 "registry-k|ey registry-ti|meout registry-to|ken registry-u|ser req|uire-faults ri|ng sc|hemas sec|rets see|d "
 "sel|ect sh|ow t|ls va|lue-schema v|erbose w|rite-baseline "},
{"records",
 "a|pi bu|ffer b|ytes captured-h|osts captured-o|n cl|ient col|or con|versation cou|nt de|code-values d|raft-headers "
 "du|ration fi|lter fo|rmat fr|om fu|ll g|roup hea|der-register header-t|ype hel|p ho|st i|nterface key-|schema "
 "k|eylog max-b|atch max-r|atio me|mory-budget n|ames no|-pager of|fset o|utput pa|rtition port-|only pr|ogress "
 "q|uiet r|ecognise recogniz|e registry-ce|rt registry-h|eader registry-k|ey registry-ti|meout registry-to|ken "
 "registry-u|ser ri|ng sc|hemas s|ecrets sh|ard te|mplate th|reads tom|bstones topic-|id unm|atched un|verified "
 "u|ser value-|schema v|erbose without-a|borted wi|thout-header w|rite "},
{"report",
 "al|l allo|w-injected a|pi br|ief bu|ffer captured-h|osts captured-o|n cl|ient col|or com|pacted conf|ig "
 "conv|ersation dec|ode-values de|tails dr|aft-headers du|ration fa|il-on-incident fi|lter fo|rmat fr|om g|roup "
 "hea|der-register hel|p ho|st i|gnore in|terface key-|schema k|eylog l|int max-b|atch max-e|vents max-l|ag "
 "max-r|atio me|mory-budget na|mes no-c|onfig no-l|int no-p|ager o|utput port-|only pr|ogress q|uiet registry-ce|rt "
 "registry-h|eader registry-k|ey registry-ti|meout registry-to|ken registry-u|ser ri|ng sa|ve sc|hemas sel|ect "
 "sep|arate sh|ard ta|ble th|reads topic-|id u|ser va|lue-schema v|erbose w|rite "},
{"rules",
 "c|olor f|ormat h|elp n|o-pager o|utput q|uiet v|erbose "},
{"schema",
 "c|olor f|ormat h|elp n|o-pager o|utput q|uiet v|erbose "},
{"top",
 "a|pi bu|ffer b|y cl|ient col|or con|versation d|uration fi|lter fo|rmat fr|om g|roup he|lp ho|st interf|ace "
 "i|nterval k|eylog max-b|atch max-l|ag max-r|atio me|mory-budget n|ames no|-pager o|utput pl|ain port-|only "
 "pr|ogress q|uiet r|everse ri|ng so|rt sp|eed th|reads topic-|id u|ser v|erbose w|indow wr|ite "},
{"trace",
 "a|pi bu|ffer b|y cl|ient col|or con|versation de|code-values du|ration fi|lter fo|rmat fr|om g|roup he|lp ho|st "
 "i|nterface key-|schema keyl|og lim|it lis|t max-b|atch max-r|atio me|mory-budget n|ames no|-pager of|fset ou|tput "
 "pa|rtition port-|only pr|ogress q|uiet registry-ce|rt registry-h|eader registry-k|ey registry-ti|meout "
 "registry-to|ken registry-u|ser ri|ng s|chemas th|reads tom|bstones topic-|id tr|ace-id u|ser va|lue-schema "
 "v|erbose wi|thout-aborted w|rite "},
{"txns",
 "al|l ap|i b|uffer cl|ient col|or con|versation d|uration fi|lter fo|rmat fr|om g|roup he|lp ho|st i|nterface "
 "k|eylog max-b|atch max-r|atio me|mory-budget n|ames no|-pager o|utput port-|only pr|ogress q|uiet r|ing ta|ble "
 "th|reads topic-|id u|ser v|erbose w|rite "},
{"xerial",
 "b|lock-size c|olor hel|p l|ittle-endian max-b|atch max-r|atio n|o-pager o|utput q|uiet r|aw v|erbose "},
